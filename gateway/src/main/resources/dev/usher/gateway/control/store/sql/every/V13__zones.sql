-- The zone of a Director in a cluster; empty for none.
alter table member add column zone text not null default '';
