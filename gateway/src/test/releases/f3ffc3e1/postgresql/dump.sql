
SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

CREATE FUNCTION public.activity_stands() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
  raise exception 'activity is only added to' using errcode = '23514';
end;
$$;

SET default_tablespace = '';

SET default_table_access_method = heap;

CREATE TABLE public.activity (
    id bigint NOT NULL,
    user_name text NOT NULL,
    user_ip text NOT NULL,
    object_type text NOT NULL,
    object text NOT NULL,
    action text NOT NULL,
    description text NOT NULL,
    search text NOT NULL,
    created bigint NOT NULL
);

CREATE TABLE public.assignment (
    director text NOT NULL,
    cluster text,
    revision bigint NOT NULL,
    content text NOT NULL
);

CREATE TABLE public.authority (
    name text NOT NULL,
    certificate text NOT NULL,
    sealed_key text NOT NULL
);

CREATE TABLE public.closure (
    token text NOT NULL,
    gateway text NOT NULL,
    connections bigint NOT NULL
);

CREATE TABLE public.cluster (
    name text NOT NULL,
    type text NOT NULL,
    port bigint NOT NULL,
    enabled bigint NOT NULL,
    plaintext_accepted bigint NOT NULL,
    tls_enabled bigint NOT NULL,
    tls_certificate text NOT NULL,
    tls_authority text NOT NULL,
    tls_key text NOT NULL,
    restricted bigint NOT NULL,
    sources text NOT NULL,
    tokens_demanded bigint NOT NULL,
    settings text NOT NULL,
    revision bigint NOT NULL,
    created bigint NOT NULL,
    tls_also_trusted text DEFAULT ''::text NOT NULL,
    growth text,
    CONSTRAINT cluster_enabled_check CHECK ((enabled = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT cluster_plaintext_accepted_check CHECK ((plaintext_accepted = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT cluster_port_check CHECK (((port >= 1) AND (port <= 65535))),
    CONSTRAINT cluster_restricted_check CHECK ((restricted = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT cluster_tls_enabled_check CHECK ((tls_enabled = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT cluster_tokens_demanded_check CHECK ((tokens_demanded = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT cluster_type_check CHECK ((type = ANY (ARRAY['MANAGED'::text, 'SELF_MANAGED'::text])))
);

CREATE TABLE public.cluster_override (
    cluster text NOT NULL,
    enabled bigint NOT NULL,
    revision bigint NOT NULL,
    CONSTRAINT cluster_override_enabled_check CHECK ((enabled = ANY (ARRAY[(0)::bigint, (1)::bigint])))
);

CREATE TABLE public.cluster_update (
    cluster text NOT NULL,
    state text NOT NULL
);

CREATE TABLE public.counter (
    kind text NOT NULL,
    value bigint NOT NULL
);

CREATE TABLE public.device (
    name text NOT NULL,
    type text NOT NULL,
    director text,
    cluster text,
    revision bigint NOT NULL,
    created bigint NOT NULL,
    address text,
    CONSTRAINT device_check CHECK (((director IS NULL) OR (cluster IS NULL)))
);

CREATE TABLE public.director (
    name text NOT NULL,
    type text NOT NULL,
    address text NOT NULL,
    port bigint NOT NULL,
    services text NOT NULL,
    enabled bigint NOT NULL,
    enabled_before bigint,
    delivered bigint NOT NULL,
    revision bigint NOT NULL,
    created bigint NOT NULL,
    settings text,
    CONSTRAINT director_delivered_check CHECK ((delivered = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT director_enabled_before_check CHECK ((enabled_before = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT director_enabled_check CHECK ((enabled = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT director_port_check CHECK (((port >= 0) AND (port <= 65535))),
    CONSTRAINT director_type_check CHECK ((type = ANY (ARRAY['MANAGED'::text, 'SELF_MANAGED'::text])))
);

CREATE TABLE public.drain (
    director text NOT NULL,
    user_name text NOT NULL,
    deadline bigint NOT NULL,
    forced bigint NOT NULL,
    created bigint NOT NULL,
    CONSTRAINT drain_forced_check CHECK ((forced = ANY (ARRAY[(0)::bigint, (1)::bigint])))
);

CREATE TABLE public.drain_command (
    director text NOT NULL,
    given bigint NOT NULL,
    process text NOT NULL,
    activity bigint NOT NULL
);

CREATE TABLE public.enrolment (
    director text NOT NULL,
    digest text,
    used bigint NOT NULL,
    public_key text
);

CREATE TABLE public.estate (
    id bigint NOT NULL,
    name text NOT NULL,
    epoch bigint NOT NULL,
    CONSTRAINT estate_id_check CHECK ((id = 1))
);

CREATE TABLE public.first_user (
    id bigint NOT NULL,
    password_hash text NOT NULL,
    CONSTRAINT first_user_id_check CHECK ((id = 1))
);

CREATE TABLE public.gateway (
    name text NOT NULL,
    seen bigint NOT NULL,
    carried text DEFAULT ''::text NOT NULL,
    address text DEFAULT ''::text NOT NULL,
    settings_level bigint DEFAULT 0 NOT NULL
);

CREATE TABLE public.gateway_overview (
    part text NOT NULL,
    gateway text NOT NULL,
    written bigint NOT NULL,
    content text NOT NULL
);

CREATE TABLE public.gateway_report (
    gateway text NOT NULL,
    written bigint NOT NULL,
    report text NOT NULL
);

CREATE TABLE public.gateway_traffic (
    step bigint NOT NULL,
    gateway text NOT NULL,
    traffic text NOT NULL
);

CREATE TABLE public.incident (
    id text NOT NULL,
    ended bigint NOT NULL,
    amount bigint NOT NULL,
    content text NOT NULL
);

CREATE TABLE public.member (
    cluster text NOT NULL,
    "position" bigint NOT NULL,
    director text NOT NULL,
    address text NOT NULL,
    port bigint NOT NULL,
    weight bigint NOT NULL,
    services text NOT NULL,
    zone text DEFAULT ''::text NOT NULL,
    settings text,
    CONSTRAINT member_port_check CHECK (((port >= 1) AND (port <= 65535)))
);

CREATE TABLE public.retired_token (
    digest text NOT NULL
);

CREATE TABLE public.rollout (
    cluster text NOT NULL,
    number bigint NOT NULL,
    record text NOT NULL
);

CREATE TABLE public.rollout_ledger (
    cluster text NOT NULL,
    rollout bigint NOT NULL,
    step bigint NOT NULL,
    gateway text NOT NULL,
    requests_in bigint NOT NULL,
    streams_in bigint NOT NULL,
    handed_over bigint NOT NULL,
    failed bigint NOT NULL,
    retried bigint NOT NULL,
    possibly_duplicated bigint NOT NULL,
    longest_wait bigint NOT NULL,
    messages_in bigint DEFAULT 0 NOT NULL,
    messages_handed_over bigint DEFAULT 0 NOT NULL,
    messages_failed bigint DEFAULT 0 NOT NULL,
    messages_possibly_duplicated bigint DEFAULT 0 NOT NULL
);

CREATE TABLE public.schema_additions (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);

CREATE TABLE public.schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);

CREATE TABLE public.session (
    digest text NOT NULL,
    email text NOT NULL,
    csrf text NOT NULL,
    created bigint NOT NULL,
    used bigint NOT NULL
);

CREATE TABLE public.token (
    id text NOT NULL,
    cluster text NOT NULL,
    name text NOT NULL,
    digest text NOT NULL,
    created bigint NOT NULL,
    expires bigint,
    revoked bigint,
    listeners text NOT NULL,
    sources text NOT NULL,
    last_used bigint,
    attributes text,
    bytes_per_second bigint,
    replaced_by text
);

CREATE TABLE public.token_traffic (
    digest text NOT NULL,
    requests bigint NOT NULL,
    bytes bigint NOT NULL,
    senders text NOT NULL
);

INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (1, 'ci@example.com', '127.0.0.1', 'Director', 'm-1', 'CreatedDirector', 'type: managed', 'type: managed
m-1
ci@example.com', 1798880480367);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (2, 'ci@example.com', '127.0.0.1', 'Director', 'm-2', 'CreatedDirector', 'type: managed', 'type: managed
m-2
ci@example.com', 1798880480502);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (3, 'ci@example.com', '127.0.0.1', 'Director', 'm-3', 'CreatedDirector', 'type: managed', 'type: managed
m-3
ci@example.com', 1798880480631);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (4, 'ci@example.com', '127.0.0.1', 'Director', 's-1', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-1
ci@example.com', 1798880480804);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (5, 'ci@example.com', '127.0.0.1', 'Director', 's-2', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-2
ci@example.com', 1798880481042);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (6, 'ci@example.com', '127.0.0.1', 'Director', 's-3', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-3
ci@example.com', 1798880481270);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (7, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'CreatedCluster', 'type: managed; port: 8081; directors: m-1, m-2, m-3; tls.enabled: true; access.restriction.enabled: true; access.tokens.enabled: true', 'type: managed; port: 8081; directors: m-1, m-2, m-3; tls.enabled: true; access.restriction.enabled: true; access.tokens.enabled: true
managed
ci@example.com', 1798880497909);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (8, 'ci@example.com', '127.0.0.1', 'Cluster', 'self-managed', 'CreatedCluster', 'type: self_managed; port: 8081; directors: s-1, s-2, s-3; tls.enabled: true; access.restriction.enabled: false; access.tokens.enabled: false', 'type: self_managed; port: 8081; directors: s-1, s-2, s-3; tls.enabled: true; access.restriction.enabled: false; access.tokens.enabled: false
self-managed
ci@example.com', 1798880498501);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (9, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'StartedRollout', 'rollout 1 to 1.1.0', 'rollout 1 to 1.1.0
managed
ci@example.com', 1798880509532);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (10, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-1 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-1 from 1.0.0 to 1.1.0: done
managed
usher', 1798880513678);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (11, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-2 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-2 from 1.0.0 to 1.1.0: done
managed
usher', 1798880517083);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (12, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-3 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-3 from 1.0.0 to 1.1.0: done
managed
usher', 1798880520896);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (13, 'usher', '', 'Cluster', 'managed', 'EndedRollout', 'rollout 1 to 1.1.0; completed', 'rollout 1 to 1.1.0; completed
managed
usher', 1798880521092);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (14, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token valid (a2825feb509959b1e889ff6733ea6b40); expires: never', 'created token valid (a2825feb509959b1e889ff6733ea6b40); expires: never
managed
ci@example.com', 1798880521594);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (15, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token scoped (2c5dfa5fe79c7e6c3acbcbda63f4f5e2); expires: never; listeners: agents; sources: 192.0.2.0/24', 'created token scoped (2c5dfa5fe79c7e6c3acbcbda63f4f5e2); expires: never; listeners: agents; sources: 192.0.2.0/24
managed
ci@example.com', 1798880521651);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (16, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token revoked (89f00e9aea491cac9d1bd861ed04a71f); expires: 2028-01-02T09:02:01.713Z', 'created token revoked (89f00e9aea491cac9d1bd861ed04a71f); expires: 2028-01-02t09:02:01.713z
managed
ci@example.com', 1798880521726);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (17, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'revoked token revoked (89f00e9aea491cac9d1bd861ed04a71f)', 'revoked token revoked (89f00e9aea491cac9d1bd861ed04a71f)
managed
ci@example.com', 1798880521835);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (18, 'ci@example.com', '127.0.0.1', 'Cluster', 'declared', 'UpdatedCluster', 'revoked token leaked (ca0f952472b603d345eea6efb6af8279)', 'revoked token leaked (ca0f952472b603d345eea6efb6af8279)
declared
ci@example.com', 1798880522003);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (19, 'ci@example.com', '127.0.0.1', 'Cluster', 'disabled', 'DisabledCluster', 'enabled: true → false; directors: x-1 disabled, x-2 disabled, x-3 disabled', 'enabled: true → false; directors: x-1 disabled, x-2 disabled, x-3 disabled
disabled
ci@example.com', 1798880522097);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (20, 'ci@example.com', '127.0.0.1', 'Director', 'spare', 'CreatedDirector', 'type: managed', 'type: managed
spare
ci@example.com', 1798880522151);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (21, 'ci@example.com', '127.0.0.1', 'Director', 'spare', 'DisabledDirector', 'enabled: true → false', 'enabled: true → false
spare
ci@example.com', 1798880522251);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (22, 'ci@example.com', '127.0.0.1', 'Director', 'deleted', 'CreatedDirector', 'type: managed', 'type: managed
deleted
ci@example.com', 1798880522318);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (23, 'ci@example.com', '127.0.0.1', 'Director', 'deleted', 'DeletedDirector', 'type: managed', 'type: managed
deleted
ci@example.com', 1798880522390);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (24, 'ci@example.com', '127.0.0.1', 'Device', 'firewall', 'CreatedDevice', 'type: firewall; cluster: none → managed', 'type: firewall; cluster: none → managed
firewall
ci@example.com', 1798880522450);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (25, 'ci@example.com', '127.0.0.1', 'Device', 'switch', 'CreatedDevice', 'type: Schalter für Büro 7; director: none → spare', 'type: schalter für büro 7; director: none → spare
switch
ci@example.com', 1798880522511);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (26, 'ci@example.com', '127.0.0.1', 'Director', 'm-1', 'DrainedDirector', 'deadline for requests in flight: 2027-01-02T09:02:03.546Z', 'deadline for requests in flight: 2027-01-02t09:02:03.546z
m-1
ci@example.com', 1798880522555);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (27, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'CreatedCluster', 'type: pool; directors: p-1; access.restriction.enabled: false; access.tokens.enabled: true', 'type: pool; directors: p-1; access.restriction.enabled: false; access.tokens.enabled: true
pool
ci@example.com', 1798880522853);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (28, 'ci@example.com', '127.0.0.1', 'Cluster', 'discovered', 'CreatedCluster', 'type: pool; directors: ; access.restriction.enabled: false; access.tokens.enabled: false', 'type: pool; directors: ; access.restriction.enabled: false; access.tokens.enabled: false
discovered
ci@example.com', 1798880522947);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (29, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'UpdatedCluster', 'created token acme (167883feb29037a831d223fccbcebb68); expires: never; attributes: {site=Hall 7, tenant=acme}; bytes_per_second: 10MiB', 'created token acme (167883feb29037a831d223fccbcebb68); expires: never; attributes: {site=hall 7, tenant=acme}; bytes_per_second: 10mib
pool
ci@example.com', 1798880523135);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (30, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'UpdatedCluster', 'rotated token acme (ae34404125eb316858ae8fe89a178389); expires: never; attributes: {site=Hall 7, tenant=acme}; bytes_per_second: 10MiB; old token: acme.old-167883fe (167883feb29037a831d223fccbcebb68), until 2027-01-02T09:02:03.413Z', 'rotated token acme (ae34404125eb316858ae8fe89a178389); expires: never; attributes: {site=hall 7, tenant=acme}; bytes_per_second: 10mib; old token: acme.old-167883fe (167883feb29037a831d223fccbcebb68), until 2027-01-02t09:02:03.413z
pool
ci@example.com', 1798880523438);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (31, 'ci@example.com', '127.0.0.1', 'Cluster', 'samplers', 'CreatedCluster', 'type: pool; directors: t-1; access.restriction.enabled: false; access.tokens.enabled: false', 'type: pool; directors: t-1; access.restriction.enabled: false; access.tokens.enabled: false
samplers
ci@example.com', 1798880523519);

INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-1', NULL, 4, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-2', NULL, 5, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-3', NULL, 6, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-1', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-2', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-3', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('spare', NULL, 8, '');

INSERT INTO public.authority (name, certificate, sealed_key) VALUES ('estate', '-----BEGIN CERTIFICATE-----
MIIBuTCCAWCgAwIBAgIPE9e8w0UzMKXzYtQH//A0MAoGCCqGSM49BAMCMDwxOjA4
BgNVBAMMMVVzaGVyIGVzdGF0ZSA1ODU3ODY4Yy1jZjNjLTQ3OGQtYTk1ZC0zOTY5
ODExODQzMjQwHhcNMjcwMTAyMDg1NjEzWhcNMzcwMTAxMDkwMTEzWjA8MTowOAYD
VQQDDDFVc2hlciBlc3RhdGUgNTg1Nzg2OGMtY2YzYy00NzhkLWE5NWQtMzk2OTgx
MTg0MzI0MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAERCsXnM7c8e0ixX35DjAu
VGET0ezca2MJlxncl8PlRhK5w+HZJ9KrozPzEZcQC5kNsFtjLgs7YJphPdG+d4lC
aKNFMEMwHQYDVR0OBBYEFKU8kwYf/8hltJfKTUtXCCYGMS/pMBIGA1UdEwEB/wQI
MAYBAf8CAQAwDgYDVR0PAQH/BAQDAgEGMAoGCCqGSM49BAMCA0cAMEQCIDxy2AFj
5X2NmwafbIe9x1CCdBw93mCpkh/6s12HvNuQAiBslW5b/KF6CjT0RfQIsJpy9dgN
87RwZTsJQ3+lawGTrQ==
-----END CERTIFICATE-----
', 'Ad4FJu0afPu2my6gyIokSJq6iW5yAMFWl2m1gLr3Ol4Gd0Que4gYhRhNMAvB9eOHEMPxCTIdv4eUPXNpwMD7zOJdvXGafy3iEt9eOA7tIk+MLUs4OL8BROGrbPHzLmZU');
INSERT INTO public.authority (name, certificate, sealed_key) VALUES ('cluster-managed', '-----BEGIN CERTIFICATE-----
MIIBgjCCASigAwIBAgIPd0HQNKYRKvMLMDaU3ENOMAoGCCqGSM49BAMCMCAxHjAc
BgNVBAMMFVVzaGVyIGNsdXN0ZXIgbWFuYWdlZDAeFw0yNzAxMDIwODU2MzdaFw0z
NzAxMDEwOTAxMzdaMCAxHjAcBgNVBAMMFVVzaGVyIGNsdXN0ZXIgbWFuYWdlZDBZ
MBMGByqGSM49AgEGCCqGSM49AwEHA0IABFEROY9PZTrZNzoRPlDCSRYsCQUpST5t
188fsbsxrnIMiQC5xFAMAS2qxgvOJuu9NB8DJhKeexT6cJOEzqkCHHKjRTBDMB0G
A1UdDgQWBBS4jgHGijBloTuMhpo5rA4eQnSw3TASBgNVHRMBAf8ECDAGAQH/AgEA
MA4GA1UdDwEB/wQEAwIBBjAKBggqhkjOPQQDAgNIADBFAiEAm4GhALcezG8Bd+Ei
bWcEY5VeyOETobn63cJAsheaCUkCICCjSu0a6RMtXLIkZyZyxQb+QAUX4VvSHWwf
ngkHAyQ6
-----END CERTIFICATE-----
', 'AZFPlhe9K7Y/C+KYpMNeYiMYVGw3h1CaGLHIvTljy+262/d6GXG9lbY3dFAJht+PklBvyeWPrtMxaub/s0YVuswvmO6gIPpqqvmkN643IhVbkPKL4x+gj0q8lhnkx71B');

INSERT INTO public.closure (token, gateway, connections) VALUES ('89f00e9aea491cac9d1bd861ed04a71f', 'edge a608637c', 0);
INSERT INTO public.closure (token, gateway, connections) VALUES ('ca0f952472b603d345eea6efb6af8279', 'edge a608637c', 0);

INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('managed', 'MANAGED', 8081, 1, 0, 1, '', '', '', 1, '["127.0.0.1","192.0.2.10-192.0.2.20","2001:db8::/32"]', 1, '{"configuration":1,"balancing":{"policy":"round_robin"},"health":{"check":"http","service":"http","path":"/health","interval":"500ms","timeout":"5s","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":10,"minimum_per_second":10}}', 1, 1798880497824, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('self-managed', 'SELF_MANAGED', 8081, 1, 0, 1, '-----BEGIN CERTIFICATE-----
MIIBhjCCASygAwIBAgIUF6Lm7ZIYX2qLSbyyxfya+Eo8oHswCgYIKoZIzj0EAwIw
DzENMAsGA1UEAwwEbWVzaDAgFw0yNzAxMDIwOTAxMzdaGA8yMTI2MTIwOTA5MDEz
N1owDzENMAsGA1UEAwwEbWVzaDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABHE/
dU9kr+Tj78urXaqaqgesf8Grwwzjc7gm4FYzY2vx2Bn0n2iWXtKiif5SSMp82FOF
yJs5Uo/+gMt18EVbtMCjZDBiMB0GA1UdDgQWBBRKzOxRm2y+lrPRa6XF2+vOn0nI
UjAfBgNVHSMEGDAWgBRKzOxRm2y+lrPRa6XF2+vOn0nIUjAPBgNVHRMBAf8EBTAD
AQH/MA8GA1UdEQQIMAaHBH8AAAEwCgYIKoZIzj0EAwIDSAAwRQIhAM544rQvBq0m
2RaoTSNbEat9IdiEGhX51HBmZY6uEJnnAiAaeczImT6+hQNQfZaTWoFBDBU1gQ1t
olUY8ajm0iTA/g==
-----END CERTIFICATE-----
', '', 'AX1bsBAZsViad6Dabo3pKDtGi/LHhMkIgMtiQe03WESsugl3td2qK8/eKJOxb3yhoSbF7GSdwZLwIzo57WkrmBq8gFc0iEBsk0doDwxfCAZsmEXg6qUWI0pPDzaIIfq30FD7HlWn0L6EOhHoMxTU3dT15YLdPyOZJi9OnwbxyjY+51XpxvE7FBjYFFlKmszZDLrtd8O3+GUChBeK8KqjVb4xSxs+UX37J4sVDXUpt/rmlGmYyAWoabfmhTNCI6+9u9KW0xQ8EANLkBcs8biVXtqvyxy2eERUW8lcRsexZDkWQ1FR+NJfSJ9Sr5xANZgBUeA7SAnQI2FhIc78JQ5jXW77P82tTglwmAuE531Z', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"least_requests"},"health":{"check":"tcp","service":"http","path":"/health","interval":"2s","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"update":{"mode":"auto","method":"schedule","version":"1.0.0","cron":"0 2 * * 0","interval":"30s","drain_timeout":"1m","health_timeout":"5m","soak":"1m"}}', 1, 1798880498171, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('pool', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 0, '[]', 1, '{"configuration":1,"balancing":{"policy":"least_requests","panic_threshold":40,"rebalance":{"automatic":true,"percent_per_second":2,"delay":"10s","grace":"30s","close_tcp":true}},"health":{"check":"tcp","service":"http","path":"/health","interval":"500ms","timeout":"400ms","silence_timeout":"20s","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"services":{"http":{"protocol":"auto","tls":{"enabled":false},"headers":{"set":{"Authorization":{"secret":"AYEXj2X/R8tz29nX6/nBJPJ8WvnlFkOvkrXCPtEgrDsvkFdl7ZCEXkyFYNBpBrguzsSnp5/oFUiYqNUIGj6H2fUYlQ=="},"X-Licence":{"secret":"ASmNXLGp6qJMuI7bilUTjYGPl+Zb0+k52wuxkwStziNkrzbOOxUzHplsqpm6nTltX+N/YzH4xCy0iHOgOg=="},"X-Region":"eu-west","X-Scope-OrgID":{"token_attribute":"tenant"}},"remove":["Cookie"],"health_checks":false},"compression":"gzip"}},"issuers":[{"name":"pods","issuer":"kubernetes","audience":"usher","subjects":["sa:acme:*","sa:shop:agent"],"attributes":{"site":"Hall 7","tenant":{"claim":"/kubernetes.io/namespace"}},"bytes_per_second":"5MiB","keys_url":"http://127.77.0.1:901/keys"},{"name":"provider","issuer":"https://127.77.0.1:901/realm","audience":"telemetry","subjects":["*"],"attributes":{"tenant":"partners"},"bytes_per_second":"unlimited","ca":"-----BEGIN CERTIFICATE-----\nMIIBjTCCATKgAwIBAgIUTWlS1G4dLx0DTHyMaywha4FS8/AwCgYIKoZIzj0EAwIw\nEjEQMA4GA1UEAwwHY29udHJvbDAgFw0yNzAxMDIwOTAxMTBaGA8yMTI2MTIwOTA5\nMDExMFowEjEQMA4GA1UEAwwHY29udHJvbDBZMBMGByqGSM49AgEGCCqGSM49AwEH\nA0IABBj5kXM8v1vBm7jqoyAfKQPfWdxa3MniBJcYBiTfXG4NcQLsM2PGkWRHqxvt\n3rA9V9ycQpZNpkv9Kb/I4VD5xfyjZDBiMB0GA1UdDgQWBBSSvSH/K7G1M0zHl2tE\ngjhsfbENUjAfBgNVHSMEGDAWgBSSvSH/K7G1M0zHl2tEgjhsfbENUjAPBgNVHRMB\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBH8AAAEwCgYIKoZIzj0EAwIDSQAwRgIhAKwP\nhXu0z+R1CwloZrJh2jQFUfg1IqBNAARfRgEpDZEQAiEAiCOm5y2eZLxoQKNcXl1/\n6rpuzrZuRs4bd0TXPT+NCP8=\n-----END CERTIFICATE-----\n","proxy":"http://0173b830fbe2d4a8ddafb54cb3d680212ba3a9ef4195d5a534f8c00027c696e9a3debb73d44575c497c4758376b3ca39c9be149efc1047fee7a21d75bd6d9cfb88e6e203c2d3ac54b994740e7bbef0e65dbf68ea42bd49@127.77.0.3:908"},{"name":"clients","issuer":"cognito","audience":"agents","audience_claim":"client_id","subjects":["collector"],"subject_claim":"azp","attributes":{"tenant":"acme"},"bytes_per_second":"unlimited","keys_url":"http://127.77.0.1:901/keys"}],"pool":true}', 1, 1798880522796, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('discovered', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"least_requests"},"health":{"check":"tcp","service":"http","port":907,"path":"/health","interval":"500ms","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"discover":{"dns":"collectors.test","services":{"http":901},"refresh":"30s","slow_start":"10s","resolvers":["127.0.0.1:953"]},"pool":true}', 1, 1798880522915, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('samplers', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"consistent_hash","hash_on":"trace_id","drain_linger":"20s"},"health":{"check":"none","service":"http","path":"/health","interval":"500ms","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"services":{"http":{"protocol":"auto","tls":{"enabled":false},"path_prefix":"/otlp","host":"director","traces":{"export_size":"8MiB","part_size":"1MiB","gzip":true}}},"pool":true}', 1, 1798880523491, '', NULL);

INSERT INTO public.cluster_override (cluster, enabled, revision) VALUES ('disabled', 0, 2);

INSERT INTO public.cluster_update (cluster, state) VALUES ('self-managed', '{"settings":"{mode=auto, method=schedule, version=1.0.0, cron=0 2 * * 0, interval=30s, time_zone=UTC, drain_timeout=1m, health_timeout=5m, soak=1m, canary=0, allow_version_skip=false}","version":"1.0.0","since":1798880498970,"by_gateway":{"edge":"{mode=auto, method=schedule, version=1.0.0, cron=0 2 * * 0, interval=30s, time_zone=UTC, drain_timeout=1m, health_timeout=5m, soak=1m, canary=0, allow_version_skip=false}"},"replaced":[""],"reached":false,"suspended_because":"","queued":null,"holder":"","epoch":0,"term":0,"expires":0,"reach":0}');
INSERT INTO public.cluster_update (cluster, state) VALUES ('managed', '{"settings":"","version":"","since":0,"by_gateway":{},"replaced":[],"reached":false,"suspended_because":"1.1.0 was started by hand","queued":null,"holder":"","epoch":1,"term":1798880509878,"expires":0,"reach":0}');

INSERT INTO public.counter (kind, value) VALUES ('store', 5836948976210532);
INSERT INTO public.counter (kind, value) VALUES ('rollouts', 15);
INSERT INTO public.counter (kind, value) VALUES ('closures', 2);
INSERT INTO public.counter (kind, value) VALUES ('assignments', 9);
INSERT INTO public.counter (kind, value) VALUES ('devices', 2);
INSERT INTO public.counter (kind, value) VALUES ('tokens', 7);
INSERT INTO public.counter (kind, value) VALUES ('activity', 31);
INSERT INTO public.counter (kind, value) VALUES ('directors', 20);
INSERT INTO public.counter (kind, value) VALUES ('clusters', 14);

INSERT INTO public.device (name, type, director, cluster, revision, created, address) VALUES ('firewall', 'firewall', NULL, 'managed', 1, 1798880522427, NULL);
INSERT INTO public.device (name, type, director, cluster, revision, created, address) VALUES ('switch', 'Schalter für Büro 7', 'spare', NULL, 1, 1798880522501, NULL);

INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-1', 'MANAGED', '127.77.0.1', 911, '{"http":901}', 1, NULL, 0, 1, 1798880480329, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-2', 'MANAGED', '127.77.0.1', 913, '{"http":901}', 1, NULL, 0, 1, 1798880480484, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-3', 'MANAGED', '127.77.0.1', 915, '{"http":901}', 1, NULL, 0, 1, 1798880480612, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-1', 'SELF_MANAGED', '127.77.0.1', 917, '{"http":901}', 1, NULL, 0, 1, 1798880480778, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-2', 'SELF_MANAGED', '127.77.0.1', 919, '{"http":901}', 1, NULL, 0, 1, 1798880481022, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-3', 'SELF_MANAGED', '127.77.0.1', 921, '{"http":901}', 1, NULL, 0, 1, 1798880481245, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('spare', 'MANAGED', '', 0, '{}', 0, NULL, 0, 2, 1798880522134, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('p-1', 'SELF_MANAGED', '127.77.0.1', 0, '{"http":901}', 1, NULL, 0, 1, 1798880522796, '{"description":"Rack 7","pool":true}');
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('t-1', 'SELF_MANAGED', '127.77.0.1', 0, '{"http":901}', 1, NULL, 0, 1, 1798880523491, '{"pool":true}');

INSERT INTO public.drain (director, user_name, deadline, forced, created) VALUES ('m-1', 'ci@example.com', 1798880523546, 0, 1798880522547);

INSERT INTO public.drain_command (director, given, process, activity) VALUES ('m-1', 1798880522547, '23ce3648-9d6f-4b58-972d-0e4a90b5d238', 26);

INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-1', 'sha256:e9dd8172968245e7a4eaa2c13bb30943f9965ce895473aa564aa9e38f6bc9633', 1798880493261, 'sha256:0a97154fd5c56c0f4323d35fde50d0bce274a3597465280f810293d36a552910');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-2', 'sha256:39d832dfa8cd80dd0bd380ed49c43597320778d4231dbae2d69af181e54403f8', 1798880494429, 'sha256:93b06cfa221b167498c5dd9415220888d44095f3ab3e7a974462d93282cafc08');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-3', 'sha256:043f7e4c9262b609b37cd2045410b7d4c956d78fc2fa4bb268c8a872a3bfc536', 1798880494477, 'sha256:2477ae35f068ee551a99967722d239603b3de5826f8ea449d53fbef13145561a');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-1', 'sha256:837f1659a71773260baa3c6dc76076333019e0d314e22dffa96a4393387a91ec', 1798880494584, 'sha256:6ade6ed7ef78594c506142b33e2e77cd6cb45157db01cb52f528dcc8671f34b6');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-2', 'sha256:f64298ab5b697ddb0419efce97574229b1a8d6a2d7e60d4285abe5807e4f9f28', 1798880494629, 'sha256:8f55eb9fdbcec7eab7ce772ac600345adf3b2ec679d55332b278b55acfb12ff0');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-3', 'sha256:ad54570ec2b511da01a9944bfe8d2dcfd7bed120b0c2b149e49ef23cc84a84c7', 1798880494675, 'sha256:d8d03e02ade30df9b221cedf14323724dbfbf47364ae6211a590c811de9a26ac');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('spare', 'sha256:d486312d709658ba61b89142e89068c7298940c4640ba71c4ac01af8aed9be96', 0, 'nobody');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('deleted', NULL, 1, 'nobody');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('p-1', NULL, 0, 'nobody');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('t-1', NULL, 0, 'nobody');

INSERT INTO public.estate (id, name, epoch) VALUES (1, '5857868c-cf3c-478d-a95d-396981184324', 1);

INSERT INTO public.first_user (id, password_hash) VALUES (1, '$argon2id$v=19$m=7168,t=5,p=1$CFiSEhT8TuUqUb9soJ/QZA$213YawBH+tias4UonP2KxPABpFaFUvbJyipS0JM5jNI');

INSERT INTO public.gateway (name, seen, carried, address, settings_level) VALUES ('edge 661e05a5', 1798880474063, '', '127.0.0.1:8482', 7);
INSERT INTO public.gateway (name, seen, carried, address, settings_level) VALUES ('edge a608637c', 1798880543867, '', '127.0.0.1:8482', 7);

INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('verdict', 'edge 661e05a5', 1798880475744, '{"stopped":true,"findings":[],"listeners":[]}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('senders', 'edge 661e05a5', 1798880475745, '{"top":[],"silent":[],"silent_counts":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('15m', 'edge 661e05a5', 1798880475745, '{"end":0,"listeners":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('1d', 'edge 661e05a5', 1798880475746, '{"end":0,"listeners":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('sidecars', 'edge 0c90fb15', 1798880530224, '5005353109403
s-2 b278b55acfb12ff0 74f7099c206b2743 127.0.0.1 127.0.0.1
m-1 810293d36a552910 5c8ba61f0995e91e 127.0.0.1 127.0.0.1
s-1 f528dcc8671f34b6 b48af6060dfabed 127.0.0.1 127.0.0.1
m-3 d53fbef13145561a 2fb8b7bb36fb414f 127.0.0.1 127.0.0.1
s-3 a590c811de9a26ac 5e50bf9fc44dc0ec 127.0.0.1 127.0.0.1
m-2 4462d93282cafc08 23e3c66b3f7e68b5 127.0.0.1 127.0.0.1
');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('reach', 'edge a608637c', 1798880541870, '127.77.0.1:901');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('soak managed', 'edge a608637c', 1798880521086, '{"step":"","traffic":{"requests":0,"errors":0,"other_requests":0,"other_errors":0,"ejected":false,"services":{}},"healthy":false,"failing_ms":0,"ports":{},"closed_ms":0,"repeats_soak":false}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('senders', 'edge a608637c', 1798880545537, '{"top":[],"silent":[],"silent_counts":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('15m', 'edge a608637c', 1798880545537, '{"end":0,"listeners":{"agents":{"179888052":[11.486,0.0,1.0,0.0,0.0,0.0,0.0,0.0,10.486,0.0,0.0,0.0],"179888053":[5.514,0.0,0.0,0.0,0.0,0.0,0.0,0.0,5.514,0.0,0.0,0.0]}}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('1d', 'edge a608637c', 1798880545538, '{"end":0,"listeners":{"agents":{"2998134":[17.0,0.0,1.0,0.0,0.0,0.0,0.0,0.0,16.0,0.0,0.0,0.0]}}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('verdict', 'edge a608637c', 1798880545536, '{"stopped":true,"findings":[],"listeners":[]}');

INSERT INTO public.gateway_report (gateway, written, report) VALUES ('edge a608637c', 1798880543873, '{"version":"0.5.0-SNAPSHOT","started_at":"2027-01-02T09:01:19.001Z","failed_checks":[],"reload_problem":null,"listeners":[{"name":"agents","protocol":"http","address":"127.0.0.1:8080","routes":[{"match":["path_prefix: /declared"],"target":{"cluster":"declared","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /disabled"],"target":{"cluster":"disabled","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /pool"],"target":{"cluster":"pool","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":[],"target":{"cluster":"managed","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false}],"route_count":4,"certificates":[],"connections":0,"requests":17,"messages":null,"ledger":null,"copies":[],"refusals":{"cluster_disabled":12,"token_revoked":4}}],"spools":[],"verdict":{"state":"refusing","severity":"error","text":"senders to agents had a revoked token: refused 4 requests in the last minute"}}');

INSERT INTO public.gateway_traffic (step, gateway, traffic) VALUES (359776105, 'edge a608637c', 'c:managed 1 0 3456 3456 0 0 0
d:m-2 1 0 3456 3456 0 0 0
');

INSERT INTO public.incident (id, ended, amount, content) VALUES ('40e0efc6-1', 1798880532253, 12, '{"id":"40e0efc6-1","gateway":"edge","kind":"refusal","started_at":"2027-01-02T09:02:04.291Z","ended_at":"2027-01-02T09:02:12.253Z","listener":"agents","clusters":["declared","disabled","pool","managed"],"director":null,"quote":null,"code":"cluster_disabled","cause":"a cluster of agents was disabled","effect":"refused 12 requests","amount":12,"unit":"requests","senders":[{"address":"127.0.0.1","amount":12}]}');
INSERT INTO public.incident (id, ended, amount, content) VALUES ('40e0efc6-2', 1798880534252, 4, '{"id":"40e0efc6-2","gateway":"edge","kind":"refusal","started_at":"2027-01-02T09:02:10.261Z","ended_at":"2027-01-02T09:02:14.252Z","listener":"agents","clusters":["managed"],"director":null,"quote":null,"code":"token_revoked","cause":"senders to agents had a revoked token","effect":"refused 4 requests","amount":4,"unit":"requests","senders":[{"address":"127.0.0.1","amount":4}]}');

INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 0, 'm-1', '127.77.0.1', 911, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 1, 'm-2', '127.77.0.1', 913, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 2, 'm-3', '127.77.0.1', 915, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 0, 's-1', '127.77.0.1', 917, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 1, 's-2', '127.77.0.1', 919, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 2, 's-3', '127.77.0.1', 921, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('pool', 0, 'p-1', '127.77.0.1', 1, 100, '{"http":901}', '', '{"description":"Rack 7"}');
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('samplers', 0, 't-1', '127.77.0.1', 1, 100, '{"http":901}', '', NULL);

INSERT INTO public.rollout (cluster, number, record) VALUES ('managed', 1, '{"version":"1.1.0","user":"ci@example.com","drain_timeout":60000,"health_timeout":300000,"soak":0,"canary":0,"allow_version_skip":false,"number":1,"from":"1.0.0","started":1798880509521,"goal":"UPDATE","roll_back_from_step":0,"pause_reason":"","skipped":[],"steps":[{"number":1,"director":"m-1","from":"1.0.0","to":"1.1.0","rollback":false,"started":1798880510078,"state":"DONE","since":1798880513670,"unconfirmed_gateways":[],"problem":"","output":"","services":["http"],"without_traffic":true},{"number":2,"director":"m-2","from":"1.0.0","to":"1.1.0","rollback":false,"started":1798880513881,"state":"DONE","since":1798880517076,"unconfirmed_gateways":[],"problem":"","output":"","services":["http"],"without_traffic":true},{"number":3,"director":"m-3","from":"1.0.0","to":"1.1.0","rollback":false,"started":1798880517282,"state":"DONE","since":1798880520888,"unconfirmed_gateways":[],"problem":"","output":"","services":["http"],"without_traffic":true}],"reason":"","ended":1798880521081}');

INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (1, '0', '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', NULL, 'usher', '2027-01-02 09:01:12.310588', 0, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (2, '1', 'settings level', 'SQL', 'V1__settings_level.sql', 155478272, 'usher', '2027-01-02 09:01:12.333926', 4, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (3, '2', 'drain commands', 'SQL', 'V2__drain_commands.sql', 256457971, 'usher', '2027-01-02 09:01:12.347101', 7, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (4, '3', 'director settings', 'SQL', 'V3__director_settings.sql', -278169586, 'usher', '2027-01-02 09:01:12.360077', 2, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (5, '4', 'gateway reports', 'SQL', 'V4__gateway_reports.sql', -514197707, 'usher', '2027-01-02 09:01:12.369032', 6, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (6, '5', 'cluster growth', 'SQL', 'V5__cluster_growth.sql', 1484198974, 'usher', '2027-01-02 09:01:12.380599', 1, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (7, '6', 'token attributes', 'SQL', 'V6__token_attributes.sql', -1347858348, 'usher', '2027-01-02 09:01:12.386905', 1, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (8, '7', 'token life', 'SQL', 'V7__token_life.sql', -1440898706, 'usher', '2027-01-02 09:01:12.392819', 6, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (9, '8', 'gateway overviews', 'SQL', 'V8__gateway_overviews.sql', -998532405, 'usher', '2027-01-02 09:01:12.404549', 4, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (10, '9', 'incidents', 'SQL', 'V9__incidents.sql', 1411804735, 'usher', '2027-01-02 09:01:12.41414', 3, true);

INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (1, '1', 'estate', 'SQL', 'V1__estate.sql', 1898669510, 'usher', '2027-01-02 09:01:11.985565', 75, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (2, '2', 'activity stands', 'SQL', 'V2__activity_stands.sql', -217246967, 'usher', '2027-01-02 09:01:12.104341', 5, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (3, '3', 'declared clusters', 'SQL', 'V3__declared_clusters.sql', 986843479, 'usher', '2027-01-02 09:01:12.120242', 6, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (4, '4', 'drains', 'SQL', 'V4__drains.sql', 1085580384, 'usher', '2027-01-02 09:01:12.133715', 4, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (5, '5', 'carried', 'SQL', 'V5__carried.sql', -2086725165, 'usher', '2027-01-02 09:01:12.145472', 2, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (6, '6', 'assignments', 'SQL', 'V6__assignments.sql', 1096886349, 'usher', '2027-01-02 09:01:12.154666', 11, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (7, '7', 'gateway address', 'SQL', 'V7__gateway_address.sql', 360280871, 'usher', '2027-01-02 09:01:12.176566', 2, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (8, '8', 'folded names', 'SQL', 'V8__folded_names.sql', -761927824, 'usher', '2027-01-02 09:01:12.184937', 6, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (9, '9', 'which store', 'SQL', 'V9__which_store.sql', 1116314605, 'usher', '2027-01-02 09:01:12.198502', 2, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (10, '10', 'also trusted', 'SQL', 'V10__also_trusted.sql', 824150331, 'usher', '2027-01-02 09:01:12.20835', 2, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (11, '11', 'rollouts', 'SQL', 'V11__rollouts.sql', -218004161, 'usher', '2027-01-02 09:01:12.216294', 9, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (12, '12', 'devices', 'SQL', 'V12__devices.sql', -967245711, 'usher', '2027-01-02 09:01:12.233714', 3, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (13, '13', 'zones', 'SQL', 'V13__zones.sql', -609543023, 'usher', '2027-01-02 09:01:12.243898', 2, true);

INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('2c5dfa5fe79c7e6c3acbcbda63f4f5e2', 'managed', 'scoped', 'sha256:cddb2e7cc683b0e13759b780e087136c8ab9fdc88566da4432def89d5ee6bf88', 1798880521643, NULL, NULL, '["agents"]', '["192.0.2.0/24"]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('89f00e9aea491cac9d1bd861ed04a71f', 'managed', 'revoked', 'sha256:a06f443de5aa2c8eb9b826b25f31026e99b59ea55593a8781c87736f699a9e83', 1798880521713, 1830416521713, 1798880521827, '[]', '[]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('ca0f952472b603d345eea6efb6af8279', 'declared', 'leaked', 'sha256:ca0f952472b603d345eea6efb6af827907df3574c531420103281285da54874d', 1798880521998, NULL, 1798880521998, '[]', '[]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('167883feb29037a831d223fccbcebb68', 'pool', 'acme.old-167883fe', 'sha256:4104c0af3cf01131a40ad8db7cc65d569b5882134ca34f850db9d6967a640771', 1798880523100, 1798880523413, NULL, '[]', '[]', NULL, '{"site":"Hall 7","tenant":"acme"}', 10485760, 'ae34404125eb316858ae8fe89a178389');
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('ae34404125eb316858ae8fe89a178389', 'pool', 'acme', 'sha256:0083d37d0a4a7675fa44bd531ace891d2a20ae52df39d53a8b7081b11fca1fcd', 1798880523413, NULL, NULL, '[]', '[]', NULL, '{"site":"Hall 7","tenant":"acme"}', 10485760, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('a2825feb509959b1e889ff6733ea6b40', 'managed', 'valid', 'sha256:9d7f21eba98f5d3b385d392288c49b4fd2ea48958665e6af0e2af8fa18676b4e', 1798880521551, NULL, NULL, '[]', '[]', 1798880537867, NULL, NULL, NULL);

INSERT INTO public.token_traffic (digest, requests, bytes, senders) VALUES ('sha256:9d7f21eba98f5d3b385d392288c49b4fd2ea48958665e6af0e2af8fa18676b4e', 1, 0, '');

ALTER TABLE ONLY public.activity
    ADD CONSTRAINT activity_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.assignment
    ADD CONSTRAINT assignment_pkey PRIMARY KEY (director);

ALTER TABLE ONLY public.authority
    ADD CONSTRAINT authority_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.closure
    ADD CONSTRAINT closure_pkey PRIMARY KEY (token, gateway);

ALTER TABLE ONLY public.cluster_override
    ADD CONSTRAINT cluster_override_pkey PRIMARY KEY (cluster);

ALTER TABLE ONLY public.cluster
    ADD CONSTRAINT cluster_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.cluster_update
    ADD CONSTRAINT cluster_update_pkey PRIMARY KEY (cluster);

ALTER TABLE ONLY public.counter
    ADD CONSTRAINT counter_pkey PRIMARY KEY (kind);

ALTER TABLE ONLY public.device
    ADD CONSTRAINT device_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.director
    ADD CONSTRAINT director_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.drain_command
    ADD CONSTRAINT drain_command_pkey PRIMARY KEY (director);

ALTER TABLE ONLY public.drain
    ADD CONSTRAINT drain_pkey PRIMARY KEY (director);

ALTER TABLE ONLY public.enrolment
    ADD CONSTRAINT enrolment_pkey PRIMARY KEY (director);

ALTER TABLE ONLY public.estate
    ADD CONSTRAINT estate_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.first_user
    ADD CONSTRAINT first_user_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.gateway_overview
    ADD CONSTRAINT gateway_overview_pkey PRIMARY KEY (part, gateway);

ALTER TABLE ONLY public.gateway
    ADD CONSTRAINT gateway_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.gateway_report
    ADD CONSTRAINT gateway_report_pkey PRIMARY KEY (gateway);

ALTER TABLE ONLY public.gateway_traffic
    ADD CONSTRAINT gateway_traffic_pkey PRIMARY KEY (step, gateway);

ALTER TABLE ONLY public.incident
    ADD CONSTRAINT incident_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.member
    ADD CONSTRAINT member_director_key UNIQUE (director);

ALTER TABLE ONLY public.member
    ADD CONSTRAINT member_pkey PRIMARY KEY (cluster, "position");

ALTER TABLE ONLY public.retired_token
    ADD CONSTRAINT retired_token_pkey PRIMARY KEY (digest);

ALTER TABLE ONLY public.rollout_ledger
    ADD CONSTRAINT rollout_ledger_pkey PRIMARY KEY (cluster, rollout, step, gateway);

ALTER TABLE ONLY public.rollout
    ADD CONSTRAINT rollout_pkey PRIMARY KEY (cluster, number);

ALTER TABLE ONLY public.schema_additions
    ADD CONSTRAINT schema_additions_pk PRIMARY KEY (installed_rank);

ALTER TABLE ONLY public.schema_history
    ADD CONSTRAINT schema_history_pk PRIMARY KEY (installed_rank);

ALTER TABLE ONLY public.session
    ADD CONSTRAINT session_pkey PRIMARY KEY (digest);

ALTER TABLE ONLY public.token
    ADD CONSTRAINT token_digest_key UNIQUE (digest);

ALTER TABLE ONLY public.token
    ADD CONSTRAINT token_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.token_traffic
    ADD CONSTRAINT token_traffic_pkey PRIMARY KEY (digest);

CREATE INDEX activity_action ON public.activity USING btree (action, created, id);

CREATE INDEX activity_object ON public.activity USING btree (object, created, id);

CREATE INDEX activity_type ON public.activity USING btree (object_type, created, id);

CREATE INDEX cluster_folded ON public.cluster USING btree (lower(name));

CREATE INDEX director_folded ON public.director USING btree (lower(name));

CREATE UNIQUE INDEX enrolment_digest ON public.enrolment USING btree (digest);

CREATE INDEX gateway_seen ON public.gateway USING btree (seen);

CREATE INDEX schema_additions_s_idx ON public.schema_additions USING btree (success);

CREATE INDEX schema_history_s_idx ON public.schema_history USING btree (success);

CREATE INDEX session_created ON public.session USING btree (created);

CREATE INDEX session_used ON public.session USING btree (used);

CREATE INDEX token_cluster ON public.token USING btree (cluster, created, id);

CREATE UNIQUE INDEX token_name ON public.token USING btree (cluster, name) WHERE (revoked IS NULL);

CREATE TRIGGER activity_kept BEFORE TRUNCATE ON public.activity FOR EACH STATEMENT EXECUTE FUNCTION public.activity_stands();

CREATE TRIGGER activity_unchanged BEFORE DELETE OR UPDATE ON public.activity FOR EACH ROW EXECUTE FUNCTION public.activity_stands();

ALTER TABLE ONLY public.member
    ADD CONSTRAINT member_cluster_fkey FOREIGN KEY (cluster) REFERENCES public.cluster(name) ON DELETE CASCADE;

ALTER TABLE ONLY public.member
    ADD CONSTRAINT member_director_fkey FOREIGN KEY (director) REFERENCES public.director(name);

