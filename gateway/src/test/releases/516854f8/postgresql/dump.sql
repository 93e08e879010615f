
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
ci@example.com', 1798444704591);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (2, 'ci@example.com', '127.0.0.1', 'Director', 'm-2', 'CreatedDirector', 'type: managed', 'type: managed
m-2
ci@example.com', 1798444707290);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (3, 'ci@example.com', '127.0.0.1', 'Director', 'm-3', 'CreatedDirector', 'type: managed', 'type: managed
m-3
ci@example.com', 1798444709146);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (4, 'ci@example.com', '127.0.0.1', 'Director', 's-1', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-1
ci@example.com', 1798444711480);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (5, 'ci@example.com', '127.0.0.1', 'Director', 's-2', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-2
ci@example.com', 1798444713470);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (6, 'ci@example.com', '127.0.0.1', 'Director', 's-3', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-3
ci@example.com', 1798444716466);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (7, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'CreatedCluster', 'type: managed; port: 8081; directors: m-1, m-2, m-3; tls.enabled: true; access.restriction.enabled: true; access.tokens.enabled: true', 'type: managed; port: 8081; directors: m-1, m-2, m-3; tls.enabled: true; access.restriction.enabled: true; access.tokens.enabled: true
managed
ci@example.com', 1798444862421);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (8, 'ci@example.com', '127.0.0.1', 'Cluster', 'self-managed', 'CreatedCluster', 'type: self_managed; port: 8081; directors: s-1, s-2, s-3; tls.enabled: true; access.restriction.enabled: false; access.tokens.enabled: false', 'type: self_managed; port: 8081; directors: s-1, s-2, s-3; tls.enabled: true; access.restriction.enabled: false; access.tokens.enabled: false
self-managed
ci@example.com', 1798444866351);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (9, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'StartedRollout', 'rollout 1 to 1.1.0', 'rollout 1 to 1.1.0
managed
ci@example.com', 1798444950881);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (10, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-1 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-1 from 1.0.0 to 1.1.0: done
managed
usher', 1798444956830);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (11, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-2 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-2 from 1.0.0 to 1.1.0: done
managed
usher', 1798444966021);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (12, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-3 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-3 from 1.0.0 to 1.1.0: done
managed
usher', 1798444973364);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (13, 'usher', '', 'Cluster', 'managed', 'EndedRollout', 'rollout 1 to 1.1.0; completed', 'rollout 1 to 1.1.0; completed
managed
usher', 1798444975729);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (14, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token valid (ee8173d7a330f45acbccc604fea50568); expires: never', 'created token valid (ee8173d7a330f45acbccc604fea50568); expires: never
managed
ci@example.com', 1798444976856);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (15, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token scoped (5bca5618841267541b2cb25d81877e62); expires: never; listeners: agents; sources: 192.0.2.0/24', 'created token scoped (5bca5618841267541b2cb25d81877e62); expires: never; listeners: agents; sources: 192.0.2.0/24
managed
ci@example.com', 1798444977282);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (16, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token revoked (baa017f1fbcdca86c8e5a6dfcb023a8c); expires: 2027-12-28T08:02:57.581Z', 'created token revoked (baa017f1fbcdca86c8e5a6dfcb023a8c); expires: 2027-12-28t08:02:57.581z
managed
ci@example.com', 1798444977751);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (17, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'revoked token revoked (baa017f1fbcdca86c8e5a6dfcb023a8c)', 'revoked token revoked (baa017f1fbcdca86c8e5a6dfcb023a8c)
managed
ci@example.com', 1798444978841);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (18, 'ci@example.com', '127.0.0.1', 'Cluster', 'declared', 'UpdatedCluster', 'revoked token leaked (1416198162fa5615e3d8fd667cf7b65a)', 'revoked token leaked (1416198162fa5615e3d8fd667cf7b65a)
declared
ci@example.com', 1798444981754);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (19, 'ci@example.com', '127.0.0.1', 'Cluster', 'disabled', 'DisabledCluster', 'enabled: true → false; directors: x-1 disabled, x-2 disabled, x-3 disabled', 'enabled: true → false; directors: x-1 disabled, x-2 disabled, x-3 disabled
disabled
ci@example.com', 1798444983413);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (20, 'ci@example.com', '127.0.0.1', 'Director', 'spare', 'CreatedDirector', 'type: managed', 'type: managed
spare
ci@example.com', 1798444984992);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (21, 'ci@example.com', '127.0.0.1', 'Director', 'spare', 'DisabledDirector', 'enabled: true → false', 'enabled: true → false
spare
ci@example.com', 1798444986720);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (22, 'ci@example.com', '127.0.0.1', 'Device', 'firewall', 'CreatedDevice', 'type: firewall; cluster: none → managed', 'type: firewall; cluster: none → managed
firewall
ci@example.com', 1798444987495);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (23, 'ci@example.com', '127.0.0.1', 'Device', 'switch', 'CreatedDevice', 'type: Schalter für Büro 7; director: none → spare', 'type: schalter für büro 7; director: none → spare
switch
ci@example.com', 1798444987968);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (24, 'ci@example.com', '127.0.0.1', 'Director', 'm-1', 'DrainedDirector', 'deadline for requests in flight: 2026-12-28T08:03:09.521Z', 'deadline for requests in flight: 2026-12-28t08:03:09.521z
m-1
ci@example.com', 1798444988674);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (25, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'CreatedCluster', 'type: pool; directors: p-1; access.restriction.enabled: false; access.tokens.enabled: true', 'type: pool; directors: p-1; access.restriction.enabled: false; access.tokens.enabled: true
pool
ci@example.com', 1798444992280);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (26, 'ci@example.com', '127.0.0.1', 'Cluster', 'discovered', 'CreatedCluster', 'type: pool; directors: ; access.restriction.enabled: false; access.tokens.enabled: false', 'type: pool; directors: ; access.restriction.enabled: false; access.tokens.enabled: false
discovered
ci@example.com', 1798444994181);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (27, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'UpdatedCluster', 'created token acme (ed9d945333ed5d2b228994d97cff7039); expires: never; attributes: {site=Hall 7, tenant=acme}; bytes_per_second: 10MiB', 'created token acme (ed9d945333ed5d2b228994d97cff7039); expires: never; attributes: {site=hall 7, tenant=acme}; bytes_per_second: 10mib
pool
ci@example.com', 1798444995898);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (28, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'UpdatedCluster', 'rotated token acme (25c7c20c3bb4cb3bef219396f48ab4d3); expires: never; attributes: {site=Hall 7, tenant=acme}; bytes_per_second: 10MiB; old token: acme.old-ed9d9453 (ed9d945333ed5d2b228994d97cff7039), until 2026-12-28T08:03:18.353Z', 'rotated token acme (25c7c20c3bb4cb3bef219396f48ab4d3); expires: never; attributes: {site=hall 7, tenant=acme}; bytes_per_second: 10mib; old token: acme.old-ed9d9453 (ed9d945333ed5d2b228994d97cff7039), until 2026-12-28t08:03:18.353z
pool
ci@example.com', 1798444998548);

INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-1', NULL, 4, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-2', NULL, 5, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-3', NULL, 6, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-1', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-2', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-3', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('spare', NULL, 8, '');

INSERT INTO public.authority (name, certificate, sealed_key) VALUES ('estate', '-----BEGIN CERTIFICATE-----
MIIBvDCCAWGgAwIBAgIQAKpLkAqupM9fdTsaT4RLnDAKBggqhkjOPQQDAjA8MTow
OAYDVQQDDDFVc2hlciBlc3RhdGUgMWViNzlkNjYtZGMyMy00ZDhjLTlkZDctODQ3
YTRkMDhmMTdhMB4XDTI2MTIyODA3NTIyM1oXDTM2MTIyNzA3NTcyM1owPDE6MDgG
A1UEAwwxVXNoZXIgZXN0YXRlIDFlYjc5ZDY2LWRjMjMtNGQ4Yy05ZGQ3LTg0N2E0
ZDA4ZjE3YTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABI+wGQhLZNsOb0iTeKRu
5pPnyEHsJ5rFPaWbbze5/DesLGKRooKlByfvOXyZwa2n793BiHQohzDvQt0AEtrB
1U6jRTBDMB0GA1UdDgQWBBS9aV42HuCtKM2VsMpXucHj6ghdAjASBgNVHRMBAf8E
CDAGAQH/AgEAMA4GA1UdDwEB/wQEAwIBBjAKBggqhkjOPQQDAgNJADBGAiEAtlz/
Jh4TPKIgXeevBLCgvy1yzMp69MlQMRKuZFAK8dwCIQDqOjH46JRTUnQTh/41qdK9
mJEOmOVFS5cUG3Od8Cl92A==
-----END CERTIFICATE-----
', 'AXlvf7GI5V1x0vQpcaDAQdLiywBW4HeevgVe04pLuD76dhipQMTtuVcouJE7/SPGmR6td9sXdv06UqVP1JbTqhmLV11t5oSqNi8c5RAK4bt9afcxSGf78zt+EdHhzo81');
INSERT INTO public.authority (name, certificate, sealed_key) VALUES ('cluster-managed', '-----BEGIN CERTIFICATE-----
MIIBhDCCASmgAwIBAgIQANHFh0rDM/JKXxFAXXZfbTAKBggqhkjOPQQDAjAgMR4w
HAYDVQQDDBVVc2hlciBjbHVzdGVyIG1hbmFnZWQwHhcNMjYxMjI4MDc1NjAzWhcN
MzYxMjI3MDgwMTAzWjAgMR4wHAYDVQQDDBVVc2hlciBjbHVzdGVyIG1hbmFnZWQw
WTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAATovLqQZzvaRe6zwsHIvFMWBl3nXy2G
LUfPVyzGIlnYjhHa/eVweoExWFZjAqZblaqbBZQGkNs7iK+8tQtjZQT0o0UwQzAd
BgNVHQ4EFgQU9ji6bwE34xYFYNe0SXP8uXjuNlUwEgYDVR0TAQH/BAgwBgEB/wIB
ADAOBgNVHQ8BAf8EBAMCAQYwCgYIKoZIzj0EAwIDSQAwRgIhAKXKRb2NIBJ8DRM/
ME3ER46XOL6dq39ntW3eUqYupDoLAiEAnKoeUJ2Yt30/syWsmUtJ8u8ztmAPpnHH
sNxJtnINyww=
-----END CERTIFICATE-----
', 'ASqFdThd0CesSZ9pgN0lYA3f80U9vNYDCAU85JfRWc30cozSJ0bo3jsa15vf1t3H20wO55ia5ZLLj3DOda2BHt9k/GGR/OMuaayTEB2N9yWC68Rv6EN84lbuMby1opNz');

INSERT INTO public.closure (token, gateway, connections) VALUES ('baa017f1fbcdca86c8e5a6dfcb023a8c', 'edge 4a84fe53', 0);
INSERT INTO public.closure (token, gateway, connections) VALUES ('1416198162fa5615e3d8fd667cf7b65a', 'edge 4a84fe53', 0);

INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('managed', 'MANAGED', 8081, 1, 0, 1, '', '', '', 1, '["127.0.0.1","192.0.2.10-192.0.2.20","2001:db8::/32"]', 1, '{"configuration":1,"balancing":{"policy":"round_robin"},"health":{"check":"http","service":"http","path":"/health","interval":"500ms","timeout":"5s","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":10,"minimum_per_second":10}}', 1, 1798444861249, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('self-managed', 'SELF_MANAGED', 8081, 1, 0, 1, '-----BEGIN CERTIFICATE-----
MIIBhTCCASygAwIBAgIUIFB8SqBTg7LuWo4CkYuKORwKj7kwCgYIKoZIzj0EAwIw
DzENMAsGA1UEAwwEbWVzaDAgFw0yNjEyMjgwODAxMDNaGA8yMTI2MTIwNDA4MDEw
M1owDzENMAsGA1UEAwwEbWVzaDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABK6u
Rs81jXyKjFAb7uI0KK3zqXsIuRO6BavNXbrpnewCFeJyBL0llYZxN8mEk3UwlXZc
khWUHyTtbzalYK3+IASjZDBiMB0GA1UdDgQWBBRj1lRQzHpgGwU6546ttN3vr52f
6jAfBgNVHSMEGDAWgBRj1lRQzHpgGwU6546ttN3vr52f6jAPBgNVHRMBAf8EBTAD
AQH/MA8GA1UdEQQIMAaHBH8AAAEwCgYIKoZIzj0EAwIDRwAwRAIgSJy7BoPompIK
jeaCSbb9GSOZveFbGG7AMP0gajrMmBgCIEmiO8zP19sjPaj4HmrecowZriwWEpPb
eZ5ejYKw3wf2
-----END CERTIFICATE-----
', '', 'AbvVW8fOyBAXB7QYruiz/+ersAx/+/WtOvrLBkqzzse+K0k+/BpTExG6kAl24ZI/YIi/yDTLrQQb70zVglHe0DoDo0/yYnbmRWx75IYRi0BdI4BDJVfh4+FaAr34bwZX7N06IoDt8fxY9/0ScnDLtXSpa7xWy6A/F0DFR9i77qAidhesVjUlAMmx/zyLjoRIxelj7C40xNoDXsRPprfd2Cvhqj4FC+l6O3vS0cH5RFUUxiltS3Rq8BA/dBdtbQIOw2zWCi6REomwUwuTxgxC8CENBf7/1TyZIqNsW280SsqUJeYBaRSCDxY5zHHKrs7fXlyQGG64aC9Vx8JMbmavAQ0ybDm7sY7ljPmDLiII', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"least_requests"},"health":{"check":"tcp","service":"http","path":"/health","interval":"2s","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"update":{"mode":"auto","method":"schedule","version":"1.0.0","cron":"0 2 * * 0","interval":"30s","drain_timeout":"1m","health_timeout":"5m","soak":"1m"}}', 1, 1798444864528, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('pool', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 0, '[]', 1, '{"configuration":1,"balancing":{"policy":"least_requests","panic_threshold":40,"rebalance":{"automatic":true,"percent_per_second":2,"delay":"10s","grace":"30s","close_tcp":true}},"health":{"check":"tcp","service":"http","path":"/health","interval":"500ms","timeout":"400ms","silence_timeout":"20s","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"services":{"http":{"protocol":"auto","tls":{"enabled":false},"headers":{"set":{"Authorization":{"secret":"AXL0eCji5uYDQxWEe4z4axrsLXkGVn54ruq8ZBPqEKBl/Wym/UqWtR86fHCIhWzFHoktPRLz+S5hLJ7Fm2tiwam2YQ=="},"X-Licence":{"secret":"Acs0S8PcT/W1fM0NOvhkNVItSxvCm4+/G7qYFXAtabfdIGrhvlJ5/tvc8yk1L9sxj3Mzpyq56MvZjURsww=="},"X-Region":"eu-west","X-Scope-OrgID":{"token_attribute":"tenant"}},"remove":["Cookie"],"health_checks":false}}},"pool":true}', 1, 1798444991505, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('discovered', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"least_requests"},"health":{"check":"tcp","service":"http","path":"/health","interval":"500ms","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"discover":{"dns":"collectors.test","services":{"http":901},"refresh":"30s","slow_start":"10s","resolvers":["127.0.0.1:953"]},"pool":true}', 1, 1798444993819, '', NULL);

INSERT INTO public.cluster_override (cluster, enabled, revision) VALUES ('disabled', 0, 2);

INSERT INTO public.cluster_update (cluster, state) VALUES ('self-managed', '{"settings":"{mode=auto, method=schedule, version=1.0.0, cron=0 2 * * 0, interval=30s, time_zone=UTC, drain_timeout=1m, health_timeout=5m, soak=1m, canary=0, allow_version_skip=false}","version":"1.0.0","since":1798444868393,"by_gateway":{"edge":"{mode=auto, method=schedule, version=1.0.0, cron=0 2 * * 0, interval=30s, time_zone=UTC, drain_timeout=1m, health_timeout=5m, soak=1m, canary=0, allow_version_skip=false}"},"replaced":[""],"reached":false,"suspended_because":"","queued":null,"holder":"","epoch":0,"term":0,"expires":0,"reach":0}');
INSERT INTO public.cluster_update (cluster, state) VALUES ('managed', '{"settings":"","version":"","since":0,"by_gateway":{},"replaced":[],"reached":false,"suspended_because":"1.1.0 was started by hand","queued":null,"holder":"","epoch":1,"term":1798444951453,"expires":0,"reach":0}');

INSERT INTO public.counter (kind, value) VALUES ('store', 3701520140637568);
INSERT INTO public.counter (kind, value) VALUES ('activity', 28);
INSERT INTO public.counter (kind, value) VALUES ('tokens', 7);
INSERT INTO public.counter (kind, value) VALUES ('rollouts', 15);
INSERT INTO public.counter (kind, value) VALUES ('closures', 2);
INSERT INTO public.counter (kind, value) VALUES ('assignments', 8);
INSERT INTO public.counter (kind, value) VALUES ('devices', 2);
INSERT INTO public.counter (kind, value) VALUES ('directors', 21);
INSERT INTO public.counter (kind, value) VALUES ('clusters', 12);

INSERT INTO public.device (name, type, director, cluster, revision, created, address) VALUES ('firewall', 'firewall', NULL, 'managed', 1, 1798444987368, NULL);
INSERT INTO public.device (name, type, director, cluster, revision, created, address) VALUES ('switch', 'Schalter für Büro 7', 'spare', NULL, 1, 1798444987862, NULL);

INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-1', 'MANAGED', '127.77.0.1', 911, '{"http":901}', 1, NULL, 0, 1, 1798444703835, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-2', 'MANAGED', '127.77.0.1', 913, '{"http":901}', 1, NULL, 0, 1, 1798444706884, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-3', 'MANAGED', '127.77.0.1', 915, '{"http":901}', 1, NULL, 0, 1, 1798444708590, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-1', 'SELF_MANAGED', '127.77.0.1', 917, '{"http":901}', 1, NULL, 0, 1, 1798444711115, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-2', 'SELF_MANAGED', '127.77.0.1', 919, '{"http":901}', 1, NULL, 0, 1, 1798444713193, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-3', 'SELF_MANAGED', '127.77.0.1', 921, '{"http":901}', 1, NULL, 0, 1, 1798444715953, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('spare', 'MANAGED', '', 0, '{}', 0, NULL, 0, 2, 1798444984382, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('p-1', 'SELF_MANAGED', '127.77.0.1', 0, '{"http":901}', 1, NULL, 0, 1, 1798444991505, '{"description":"Rack 7","pool":true}');

INSERT INTO public.drain (director, user_name, deadline, forced, created) VALUES ('m-1', 'ci@example.com', 1798444989521, 0, 1798444988522);

INSERT INTO public.drain_command (director, given, process, activity) VALUES ('m-1', 1798444988522, 'cecf2814-7d45-413e-936c-adeee9a9e90b', 24);

INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-1', 'sha256:087dcf73c397a8844947da34633c8db9f81882830cc409175133be03082a9605', 1798444831430, 'sha256:0755115ef19c4aa1d7bf05dd7272ea1c8e5dc8900475ee204ad1bcba4c58c3f7');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-1', 'sha256:c3cf1d4734e8cc1677feb0613f80a08c9731a6d81ca6db3db4f8a49f5663481a', 1798444844382, 'sha256:2721effb8fd7cc500dbbd4e5c5df063facceb47d4f01ba9da26f81699379f51b');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-2', 'sha256:8246396844e5d74c86cf88ef70414efae8d5e587b27335c3a8888b966cf83fb9', 1798444844935, 'sha256:783ae4d69a05e4071b8a2affb80deb77f5be84f09cf0cefb4e9b3606bf9cda38');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-3', 'sha256:cff8f00031c37db39361caba0d0c99d3fc1ccac944073ea7dbdeb568cea2939e', 1798444844676, 'sha256:7b84633e42ee05c5f715a6567f79556f50df33d20597f645feeae4a79cae46d9');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-3', 'sha256:5cf900bf161e112975f4421c63c94c932171f7c69ce824a66b973c9f5cd02109', 1798444843274, 'sha256:0067b962d8fd482e7e8337e05a218f5e4941f230688c1dcaaee7ffbf1737aeb6');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-2', 'sha256:624d1fd69085c17ffdd0ed98cf04ddc8c86178ae2b90d2dbc239246a1020922d', 1798444843948, 'sha256:60a2522e36947c199640f3e5bb411098672b797c3add7842e5cb629898dfb547');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('spare', 'sha256:c5d4781a5a0c3631a5485c93391ce3c08d9c31d8692d400badadbbfc9f4caa8a', 0, 'nobody');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('p-1', NULL, 0, 'nobody');

INSERT INTO public.estate (id, name, epoch) VALUES (1, '1eb79d66-dc23-4d8c-9dd7-847a4d08f17a', 1);

INSERT INTO public.first_user (id, password_hash) VALUES (1, '$argon2id$v=19$m=7168,t=5,p=1$j6kb5MUwcuM9SRNG7IjPYQ$H8G5235QKgGuNYZltpDK4iKCt98hTP8esIyI3FbRUsM');

INSERT INTO public.gateway (name, seen, carried, address, settings_level) VALUES ('edge 67e40403', 1798444656758, '', '127.0.0.1:8482', 4);
INSERT INTO public.gateway (name, seen, carried, address, settings_level) VALUES ('edge 4a84fe53', 1798445008719, '', '127.0.0.1:8482', 4);

INSERT INTO public.gateway_report (gateway, written, report) VALUES ('edge 67e40403', 1798444656853, '{"version":"0.2.0-SNAPSHOT","started_at":"2026-12-28T07:57:35.379Z","failed_checks":["listeners_bound"],"reload_problem":null,"listeners":[],"spools":[]}');
INSERT INTO public.gateway_report (gateway, written, report) VALUES ('edge 4a84fe53', 1798445007761, '{"version":"0.2.0-SNAPSHOT","started_at":"2026-12-28T07:58:14.304Z","failed_checks":["listeners_bound","not_shutting_down"],"reload_problem":null,"listeners":[{"name":"agents","protocol":"http","address":"127.0.0.1:8080","routes":[{"match":["path_prefix: /declared"],"target":{"cluster":"declared","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /disabled"],"target":{"cluster":"disabled","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /pool"],"target":{"cluster":"pool","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":[],"target":{"cluster":"managed","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false}],"route_count":4,"certificates":[],"connections":0,"requests":0,"messages":null,"ledger":null,"copies":[],"refusals":{}}],"spools":[]}');

INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 0, 'm-1', '127.77.0.1', 911, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 1, 'm-2', '127.77.0.1', 913, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 2, 'm-3', '127.77.0.1', 915, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 0, 's-1', '127.77.0.1', 917, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 1, 's-2', '127.77.0.1', 919, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 2, 's-3', '127.77.0.1', 921, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('pool', 0, 'p-1', '127.77.0.1', 1, 100, '{"http":901}', '', '{"description":"Rack 7"}');

INSERT INTO public.rollout (cluster, number, record) VALUES ('managed', 1, '{"version":"1.1.0","user":"ci@example.com","drain_timeout":60000,"health_timeout":300000,"soak":0,"canary":0,"allow_version_skip":false,"number":1,"from":"1.0.0","started":1798444950775,"goal":"UPDATE","roll_back_from_step":0,"pause_reason":"","skipped":[],"steps":[{"number":1,"director":"m-1","from":"1.0.0","to":"1.1.0","rollback":false,"started":1798444951453,"state":"DONE","since":1798444956679,"unconfirmed_gateways":[],"problem":"","output":""},{"number":2,"director":"m-2","from":"1.0.0","to":"1.1.0","rollback":false,"started":1798444957240,"state":"DONE","since":1798444965905,"unconfirmed_gateways":[],"problem":"","output":""},{"number":3,"director":"m-3","from":"1.0.0","to":"1.1.0","rollback":false,"started":1798444966291,"state":"DONE","since":1798444973251,"unconfirmed_gateways":[],"problem":"","output":""}],"reason":"","ended":1798444975431}');

INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (1, '0', '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', NULL, 'usher', '2026-12-28 07:57:16.542652', 0, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (2, '1', 'settings level', 'SQL', 'V1__settings_level.sql', 155478272, 'usher', '2026-12-28 07:57:16.819256', 72, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (3, '2', 'drain commands', 'SQL', 'V2__drain_commands.sql', 256457971, 'usher', '2026-12-28 07:57:16.985298', 61, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (4, '3', 'director settings', 'SQL', 'V3__director_settings.sql', -278169586, 'usher', '2026-12-28 07:57:17.174731', 53, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (5, '4', 'gateway reports', 'SQL', 'V4__gateway_reports.sql', -514197707, 'usher', '2026-12-28 07:57:17.298907', 90, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (6, '5', 'cluster growth', 'SQL', 'V5__cluster_growth.sql', 1484198974, 'usher', '2026-12-28 07:57:17.433057', 46, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (7, '6', 'token attributes', 'SQL', 'V6__token_attributes.sql', -1347858348, 'usher', '2026-12-28 07:57:17.565089', 41, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (8, '7', 'token life', 'SQL', 'V7__token_life.sql', -1440898706, 'usher', '2026-12-28 07:57:17.651537', 91, true);

INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (1, '1', 'estate', 'SQL', 'V1__estate.sql', 1898669510, 'usher', '2026-12-28 07:57:13.084617', 567, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (2, '2', 'activity stands', 'SQL', 'V2__activity_stands.sql', -217246967, 'usher', '2026-12-28 07:57:14.046808', 86, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (3, '3', 'declared clusters', 'SQL', 'V3__declared_clusters.sql', 986843479, 'usher', '2026-12-28 07:57:14.299716', 52, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (4, '4', 'drains', 'SQL', 'V4__drains.sql', 1085580384, 'usher', '2026-12-28 07:57:14.434414', 68, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (5, '5', 'carried', 'SQL', 'V5__carried.sql', -2086725165, 'usher', '2026-12-28 07:57:14.657474', 61, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (6, '6', 'assignments', 'SQL', 'V6__assignments.sql', 1096886349, 'usher', '2026-12-28 07:57:14.780128', 118, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (7, '7', 'gateway address', 'SQL', 'V7__gateway_address.sql', 360280871, 'usher', '2026-12-28 07:57:14.989343', 28, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (8, '8', 'folded names', 'SQL', 'V8__folded_names.sql', -761927824, 'usher', '2026-12-28 07:57:15.123069', 35, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (9, '9', 'which store', 'SQL', 'V9__which_store.sql', 1116314605, 'usher', '2026-12-28 07:57:15.231733', 48, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (10, '10', 'also trusted', 'SQL', 'V10__also_trusted.sql', 824150331, 'usher', '2026-12-28 07:57:15.405409', 30, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (11, '11', 'rollouts', 'SQL', 'V11__rollouts.sql', -218004161, 'usher', '2026-12-28 07:57:15.527425', 127, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (12, '12', 'devices', 'SQL', 'V12__devices.sql', -967245711, 'usher', '2026-12-28 07:57:15.764073', 41, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (13, '13', 'zones', 'SQL', 'V13__zones.sql', -609543023, 'usher', '2026-12-28 07:57:15.95715', 35, true);

INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('ee8173d7a330f45acbccc604fea50568', 'managed', 'valid', 'sha256:ddec44260418dd6029b6d00aaed512062ac16fa00ebb72195d1631f1347cab68', 1798444976606, NULL, NULL, '[]', '[]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('5bca5618841267541b2cb25d81877e62', 'managed', 'scoped', 'sha256:ca54c256ffbd460009002ec60c971e4960280ec3582c852b0aa1d159fe9eedea', 1798444977196, NULL, NULL, '["agents"]', '["192.0.2.0/24"]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('baa017f1fbcdca86c8e5a6dfcb023a8c', 'managed', 'revoked', 'sha256:2c7a2c7cdc08691cdcb23d6c38c699b97b53494605394590ae68fc5053075659', 1798444977581, 1829980977581, 1798444978551, '[]', '[]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('1416198162fa5615e3d8fd667cf7b65a', 'declared', 'leaked', 'sha256:1416198162fa5615e3d8fd667cf7b65a1082d19524c057c55b56b67529a44cc4', 1798444981632, NULL, 1798444981632, '[]', '[]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('ed9d945333ed5d2b228994d97cff7039', 'pool', 'acme.old-ed9d9453', 'sha256:6603ab02614f0554d53c9eac881c95ee61c0d40b92df1912d1cfacf0002e78a0', 1798444995456, 1798444998353, NULL, '[]', '[]', NULL, '{"site":"Hall 7","tenant":"acme"}', 10485760, '25c7c20c3bb4cb3bef219396f48ab4d3');
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('25c7c20c3bb4cb3bef219396f48ab4d3', 'pool', 'acme', 'sha256:049723264b7b794caf0b3d1c42746762f22c61686f8366c4599e58d0408a62f2', 1798444998353, NULL, NULL, '[]', '[]', NULL, '{"site":"Hall 7","tenant":"acme"}', 10485760, NULL);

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

ALTER TABLE ONLY public.gateway
    ADD CONSTRAINT gateway_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.gateway_report
    ADD CONSTRAINT gateway_report_pkey PRIMARY KEY (gateway);

ALTER TABLE ONLY public.gateway_traffic
    ADD CONSTRAINT gateway_traffic_pkey PRIMARY KEY (step, gateway);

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

