-- The level of stored settings that a gateway reads; 0 for one that does not announce it.
alter table gateway add column settings_level bigint not null default 0;
