create table if not exists orders (id text primary key, tenant text not null, item text not null, price int not null, log_index bigint not null);
create index if not exists orders_by_tenant on orders (tenant);
