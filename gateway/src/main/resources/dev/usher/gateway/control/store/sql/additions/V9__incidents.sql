-- Episodes of loss, refusal, spooling or fallback, and unclean ends, each as a JSON object. The end and the amount
-- only grow, and tell the later of two states of an incident.
create table incident (
  id text not null primary key,
  ended bigint not null,
  amount bigint not null,
  content text not null
);
