-- The source address by which a Device is recognised.
alter table device add column address text;

-- Syslog messages and datagrams during a step of a rollout.
alter table rollout_ledger add column messages_in bigint not null default 0;
alter table rollout_ledger add column messages_handed_over bigint not null default 0;
alter table rollout_ledger add column messages_failed bigint not null default 0;
alter table rollout_ledger add column messages_possibly_duplicated bigint not null default 0;
