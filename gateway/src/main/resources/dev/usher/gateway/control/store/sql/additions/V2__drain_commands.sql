-- The last drain or undrain of each Director, also if it changed nothing.
create table drain_command (
  director text not null primary key,
  -- When the operator gave it, by the database's clock.
  given bigint not null,
  -- The gateway process that took it.
  process text not null,
  -- The newest entry of the activity log when it was stored.
  activity bigint not null
);
