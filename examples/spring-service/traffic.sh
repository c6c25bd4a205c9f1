#!/usr/bin/env bash
# traffic.sh [PORT...]: sends about ten requests a second from five tenants to the shops on these ports.
ports=("${@:-8080}")
while sleep 0.3; do
  orders=localhost:${ports[RANDOM % ${#ports[@]}]}/orders
  tenant="X-Tenant: tenant-$((RANDOM % 5 + 1))"
  id=$$-$((++count))
  # In the background, since customers keep coming while the shop is slow.
  curl -s -m 30 -H "$tenant" -X PUT "$orders/$id?item=tea" &
  curl -s -m 30 -H "$tenant" "$orders/$$-$((RANDOM % (count + 10)))" &
  curl -s -m 30 -H "$tenant" "$orders" &
done >/dev/null
