# The neutral words of replication without leaders fit Cassandra. The build adds this to the registry.
display_name: Cassandra
nosql_database: true
