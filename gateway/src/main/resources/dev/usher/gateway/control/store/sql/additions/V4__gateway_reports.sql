-- What each gateway process says about itself and its listeners, as a JSON object.
create table gateway_report (
  gateway text not null primary key,
  written bigint not null,
  report text not null
);

-- The traffic of one gateway process in one step of the last 15 minutes. A step without traffic has no row.
create table gateway_traffic (
  -- The database's time, divided by the length of a step.
  step bigint not null,
  gateway text not null,
  traffic text not null,
  primary key (step, gateway)
);
