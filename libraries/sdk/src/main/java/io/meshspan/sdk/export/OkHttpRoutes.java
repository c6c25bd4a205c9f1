package io.meshspan.sdk.export;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import okhttp3.Call;
import okhttp3.Connection;
import okhttp3.EventListener;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;

/** Makes an OkHttp client choose addresses as {@link ReceiverAddresses} says. Thread-safe. */
final class OkHttpRoutes extends EventListener {
  private final ReceiverAddresses addresses;
  private volatile InetAddress used; // null unless the last request had a connection

  OkHttpRoutes(ReceiverAddresses addresses) {
    this.addresses = addresses;
  }

  void addTo(OkHttpClient.Builder client) {
    client.dns(addresses::resolve).eventListener(this);
    try {
      client.fastFallback(false); // it would put an IPv6 address first, even one that has failed
    } catch (LinkageError e) {
      // OkHttp 4 keeps the order.
    }
  }

  @Override
  public void callStart(Call call) {
    used = null;
  }

  @Override
  public void connectionAcquired(Call call, Connection connection) {
    used = connection.route().socketAddress().getAddress();
  }

  @Override
  public void connectFailed(
      Call call, InetSocketAddress address, Proxy proxy, Protocol protocol, IOException failure) {
    addresses.failed(address.getAddress());
  }

  /** Records a failed request. Returns whether the next one should go to another address. */
  boolean failed(IOException failure) {
    InetAddress address = used;
    if (address == null || FailedExport.isRejection(failure)) {
      return false;
    }
    addresses.failed(address);
    return addresses.hasSeveral();
  }
}
