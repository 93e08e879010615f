-- Rolling updates. A cluster may be declared in YAML and is no row then, so nothing refers to that table.
insert into counter (kind, value) values ('rollouts', 0);

-- The coordinator's lease, and what starts the next rollout; JSON.
create table cluster_update (
  cluster text not null primary key,
  state text not null
);

-- A rollout with its steps; JSON.
create table rollout (
  cluster text not null,
  number bigint not null,
  record text not null,
  primary key (cluster, number)
);

-- What one gateway process has counted during one step.
create table rollout_ledger (
  cluster text not null,
  rollout bigint not null,
  step bigint not null,
  gateway text not null,
  requests_in bigint not null,
  streams_in bigint not null,
  handed_over bigint not null,
  failed bigint not null,
  retried bigint not null,
  possibly_duplicated bigint not null,
  longest_wait bigint not null,
  primary key (cluster, rollout, step, gateway)
);
