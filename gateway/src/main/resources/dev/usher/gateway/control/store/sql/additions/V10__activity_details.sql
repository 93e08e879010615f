-- What the activity entry of that id has in full. Every gateway reads the newest rows of `activity` after each change,
-- so those hold only the start of a long description. The entries of releases up to 0.5.0 have no row here.
create table activity_detail (
  id bigint not null primary key,
  -- The length of both texts, by which a page is limited before they are read.
  text_length bigint not null,
  -- Null if `activity` has all of it.
  description text,
  -- The changed fields as a JSON object; empty for none.
  changes text not null
);
