-- The latest growth of a cluster, as a JSON object; null if it never had one.
alter table cluster add column growth text;
