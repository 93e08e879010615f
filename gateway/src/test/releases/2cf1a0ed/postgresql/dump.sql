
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

CREATE TABLE public.activity_detail (
    id bigint NOT NULL,
    text_length bigint NOT NULL,
    description text,
    changes text NOT NULL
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
ci@example.com', 1799554958427);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (2, 'ci@example.com', '127.0.0.1', 'Director', 'm-2', 'CreatedDirector', 'type: managed', 'type: managed
m-2
ci@example.com', 1799554958989);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (3, 'ci@example.com', '127.0.0.1', 'Director', 'm-3', 'CreatedDirector', 'type: managed', 'type: managed
m-3
ci@example.com', 1799554959423);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (4, 'ci@example.com', '127.0.0.1', 'Director', 's-1', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-1
ci@example.com', 1799554959784);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (5, 'ci@example.com', '127.0.0.1', 'Director', 's-2', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-2
ci@example.com', 1799554960407);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (6, 'ci@example.com', '127.0.0.1', 'Director', 's-3', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-3
ci@example.com', 1799554961351);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (7, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'CreatedCluster', 'type: managed; port: 8081; directors: m-1, m-2, m-3; tls.enabled: true; access.restriction.enabled: true; access.tokens.enabled: true; access.restriction.sources: +127.0.0.1, +192.0.2.10-192.0.2.20, +2001:db8::/32', 'type: managed; port: 8081; directors: m-1, m-2, m-3; tls.enabled: true; access.restriction.enabled: true; access.tokens.enabled: true; access.restriction.sources: +127.0.0.1, +192.0.2.10-192.0.2.20, +2001:db8::/32
managed
ci@example.com', 1799554994447);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (8, 'ci@example.com', '127.0.0.1', 'Cluster', 'self-managed', 'CreatedCluster', 'type: self_managed; port: 8081; directors: s-1, s-2, s-3; tls.enabled: true; access.restriction.enabled: false; access.tokens.enabled: false', 'type: self_managed; port: 8081; directors: s-1, s-2, s-3; tls.enabled: true; access.restriction.enabled: false; access.tokens.enabled: false
self-managed
ci@example.com', 1799554995667);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (9, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'StartedRollout', 'rollout 1 to 1.1.0', 'rollout 1 to 1.1.0
managed
ci@example.com', 1799555008830);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (10, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-1 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-1 from 1.0.0 to 1.1.0: done
managed
usher', 1799555013029);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (11, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-2 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-2 from 1.0.0 to 1.1.0: done
managed
usher', 1799555016998);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (12, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-3 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-3 from 1.0.0 to 1.1.0: done
managed
usher', 1799555021062);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (13, 'usher', '', 'Cluster', 'managed', 'EndedRollout', 'rollout 1 to 1.1.0; completed', 'rollout 1 to 1.1.0; completed
managed
usher', 1799555021255);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (14, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token valid (e47eb2bc2b5b4dfcf24f8bf8e612051c); expires: never', 'created token valid (e47eb2bc2b5b4dfcf24f8bf8e612051c); expires: never
managed
ci@example.com', 1799555022098);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (15, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token scoped (613ec50765b2638cde3e9923db116a43); expires: never; listeners: agents; sources: 192.0.2.0/24', 'created token scoped (613ec50765b2638cde3e9923db116a43); expires: never; listeners: agents; sources: 192.0.2.0/24
managed
ci@example.com', 1799555022236);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (16, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token revoked (7d692091bbd1f3923adfba6f3ba9e7fe); expires: 2028-01-10T04:23:42.307Z', 'created token revoked (7d692091bbd1f3923adfba6f3ba9e7fe); expires: 2028-01-10t04:23:42.307z
managed
ci@example.com', 1799555022336);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (17, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'revoked token revoked (7d692091bbd1f3923adfba6f3ba9e7fe)', 'revoked token revoked (7d692091bbd1f3923adfba6f3ba9e7fe)
managed
ci@example.com', 1799555022611);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (18, 'ci@example.com', '127.0.0.1', 'Cluster', 'declared', 'UpdatedCluster', 'revoked token leaked (3f77c3d330954ce33781301c71a43506)', 'revoked token leaked (3f77c3d330954ce33781301c71a43506)
declared
ci@example.com', 1799555023012);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (19, 'ci@example.com', '127.0.0.1', 'Cluster', 'disabled', 'DisabledCluster', 'enabled: true → false; directors: x-1 disabled, x-2 disabled, x-3 disabled', 'enabled: true → false; directors: x-1 disabled, x-2 disabled, x-3 disabled
disabled
ci@example.com', 1799555023211);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (20, 'ci@example.com', '127.0.0.1', 'Director', 'spare', 'CreatedDirector', 'type: managed', 'type: managed
spare
ci@example.com', 1799555023405);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (21, 'ci@example.com', '127.0.0.1', 'Director', 'spare', 'DisabledDirector', 'enabled: true → false', 'enabled: true → false
spare
ci@example.com', 1799555023548);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (22, 'ci@example.com', '127.0.0.1', 'Director', 'deleted', 'CreatedDirector', 'type: managed', 'type: managed
deleted
ci@example.com', 1799555023726);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (23, 'ci@example.com', '127.0.0.1', 'Director', 'deleted', 'DeletedDirector', 'type: managed', 'type: managed
deleted
ci@example.com', 1799555024270);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (24, 'ci@example.com', '127.0.0.1', 'Device', 'firewall', 'CreatedDevice', 'type: firewall; cluster: none → managed', 'type: firewall; cluster: none → managed
firewall
ci@example.com', 1799555024483);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (25, 'ci@example.com', '127.0.0.1', 'Device', 'switch', 'CreatedDevice', 'type: Schalter für Büro 7; director: none → spare', 'type: schalter für büro 7; director: none → spare
switch
ci@example.com', 1799555024635);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (26, 'ci@example.com', '127.0.0.1', 'Director', 'm-1', 'DrainedDirector', 'deadline for requests in flight: 2027-01-10T04:23:45.713Z', 'deadline for requests in flight: 2027-01-10t04:23:45.713z
m-1
ci@example.com', 1799555024750);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (27, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'CreatedCluster', 'type: pool; directors: p-1; access.restriction.enabled: false; access.tokens.enabled: true; access.tokens.issuers.pods.attributes.site: none → Hall 7; access.tokens.issuers.pods.attributes.tenant.claim: none → /kubernetes.io/namespace; access.tokens.issuers.pods.audience: none → usher; access.tokens.issuers.pods.audience_claim: none → aud; access.tokens.issuers.pods.bytes_per_second: none → 5MiB; access.tokens.issuers.pods.issuer: none → kubernetes; access.tokens.issuers.pods.keys_url: none → http://127.77.0.1:901/keys; access.tokens.issuers.pods.name: none → pods; access.tokens.issuers.pods.subject_claim: none → sub; access.tokens.issuers.pods.subjects: +sa:acme:*, +sa:shop:agent; access.tokens.issuers.provider.attributes.tenant: none → partners; access.tokens.issuers.provider.audience: none → telemetry; access.tokens.issuers.provider.audience_claim: none → aud; access.tokens.issuers.provider.bytes_per_second: none → unlimited; access.tokens.issuers.provider.ca: replaced; access.tokens.issuers.provider.issuer: none → https://127.77.0.1:901/realm; access.tokens.issuers.provider.name: none → provider; access.tokens.issuers.provider.proxy: none → http://(not shown)@127.77.0.3:908; access.tokens.issuers.provider.subject_claim: none → sub; access.tokens.issuers.provider.subjects: +*; access.tokens.issuers.clients.attributes.tenant: none → acme; access.tokens.issuers.clients.audience: none → agents; access.tokens.issuers.clients.audience_claim: none → client_id; access.tokens.issuers.clients.bytes_per_second: none → unlimited; access.tokens.issuers.clients.issuer: none → cognito; access.tokens.issuers.clients.keys_url: none → http://127.77.0.1:901/keys; access.tokens.issuers.clients.name: none → clients; access.tokens.issuers.clients.subject_claim: none → azp; access.tokens.issuers.clients.subjects: +collector', 'type: pool; directors: p-1; access.restriction.enabled: false; access.tokens.enabled: true; access.tokens.issuers.pods.attributes.site: none → hall 7; access.tokens.issuers.pods.attributes.tenant.claim: none → /kubernetes.io/namespace; access.tokens.issuers.pods.audience: none → usher; access.tokens.issuers.pods.audience_claim: none → aud; access.tokens.issuers.pods.bytes_per_second: none → 5mib; access.tokens.issuers.pods.issuer: none → kubernetes; access.tokens.issuers.pods.keys_url: none → http://127.77.0.1:901/keys; access.tokens.issuers.pods.name: none → pods; access.tokens.issuers.pods.subject_claim: none → sub; access.tokens.issuers.pods.subjects: +sa:acme:*, +sa:shop:agent; access.tokens.issuers.provider.attributes.tenant: none → partners; access.tokens.issuers.provider.audience: none → telemetry; access.tokens.issuers.provider.audience_claim: none → aud; access.tokens.issuers.provider.bytes_per_second: none → unlimited; access.tokens.issuers.provider.ca: replaced; access.tokens.issuers.provider.issuer: none → https://127.77.0.1:901/realm; access.tokens.issuers.provider.name: none → provider; access.tokens.issuers.provider.proxy: none → http://(not shown)@127.77.0.3:908; access.tokens.issuers.provider.subject_claim: none → sub; access.tokens.issuers.provider.subjects: +*; access.tokens.issuers.clients.attributes.tenant: none → acme; access.tokens.issuers.clients.audience: none → agents; access.tokens.issuers.clients.audience_claim: none → client_id; access.tokens.issuers.clients.bytes_per_second: none → unlimited; access.tokens.issuers.clients.issuer: none → cognito; access.tokens.issuers.clients.keys_url: none → http://127.77.0.1:901/keys; access.tokens.issuers.clients.name: none → clients; access.tokens.issuers.clients.subject_claim: none → azp; access.tokens.issuers.clients.subjects: +collector
pool
ci@example.com', 1799555025774);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (28, 'ci@example.com', '127.0.0.1', 'Cluster', 'discovered', 'CreatedCluster', 'type: pool; directors: ; access.restriction.enabled: false; access.tokens.enabled: false', 'type: pool; directors: ; access.restriction.enabled: false; access.tokens.enabled: false
discovered
ci@example.com', 1799555026264);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (29, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'UpdatedCluster', 'created token acme (05e72be060b1f9ddafacb4a173ff8a66); expires: never; attributes: {site=Hall 7, tenant=acme}; bytes_per_second: 10MiB', 'created token acme (05e72be060b1f9ddafacb4a173ff8a66); expires: never; attributes: {site=hall 7, tenant=acme}; bytes_per_second: 10mib
pool
ci@example.com', 1799555026987);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (32, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'UpdatedCluster', 'access.deny: +127.0.0.3, +198.51.100.10-198.51.100.20, +2001:db8:bad::/48', 'access.deny: +127.0.0.3, +198.51.100.10-198.51.100.20, +2001:db8:bad::/48
pool
ci@example.com', 1799555031197);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (30, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'UpdatedCluster', 'rotated token acme (6c313e13d4fddb44e430eec48653f3f3); expires: never; attributes: {site=Hall 7, tenant=acme}; bytes_per_second: 10MiB; old token: acme.old-05e72be0 (05e72be060b1f9ddafacb4a173ff8a66), until 2027-01-10T04:23:47.673Z', 'rotated token acme (6c313e13d4fddb44e430eec48653f3f3); expires: never; attributes: {site=hall 7, tenant=acme}; bytes_per_second: 10mib; old token: acme.old-05e72be0 (05e72be060b1f9ddafacb4a173ff8a66), until 2027-01-10t04:23:47.673z
pool
ci@example.com', 1799555027900);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (31, 'ci@example.com', '127.0.0.1', 'Cluster', 'samplers', 'CreatedCluster', 'type: pool; directors: t-1; access.restriction.enabled: false; access.tokens.enabled: false', 'type: pool; directors: t-1; access.restriction.enabled: false; access.tokens.enabled: false
samplers
ci@example.com', 1799555028341);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (35, 'ci@example.com', '127.0.0.1', 'Device', 'firewall', 'UpdatedDevice', 'type: firewall → router', 'type: firewall → router
firewall
ci@example.com', 1799555033369);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (33, 'ci@example.com', '127.0.0.1', 'Cluster', 'samplers', 'UpdatedCluster', 'access.restriction.enabled: false → true; access.restriction.sources: +10.0.0.0/24, +10.0.1.0/24, +10.0.2.0/24, +10.0.3.0/24, +10.0.4.0/24 and 495 more; access.restriction.sources: +10.0.5.0/24, +10.0.6.0/24, +10.0.7.0/24, +10.0.8.0/24, +10.0.9.0/24, +10.0.10.0/24, +10.0.11.0/24, +10.0.12.0/24, +10.0.13.0/24, +10.0.14.0/24, +10.0.15.0/24, +10.0.16.0/24, +10.0.17.0/24, +10.0.18.0/24, +10.0.19.0/24, +10.0.20.0/24, +10.0.21.0/24, +10.0.22.0/24, +10.0.23.0/24, +10.0.24.0/24, +10.0.25.0/24, +10.0.26.0/24, +10.0.27.0/24, +10.0.28.0/24, +10.0.29.0/24, +10.0.30.0/24, +10.0.31.0/24, +10.0.32.0/24, +10.0.33.0/24, +10.0.34.0/24, +10.0.35.0/24, +10.0.36.0/24, +10.0.37.0/24, +10.0.38.0/24, +10.0.39.0/24, +10.0.40.0/24, +10.0.41.0/24, +10.0.42.0/24, +10.0.43.0/24, +10.0.44.0/24, +10.0.45.0/24, +10.0.46.0/24, +10.0.47.0/24, +10.0.48.0/24, +10.0.49.0/24, +10.0.50.0/24, +10.0.51.0/24, +10.0.52.0/24, +10.0.53.0/24, +10.0.54.0/24, +10.0.55.0/24, +10.0.56.0/24, +10.0.57.0/24, +10.0.58.0/24, +10.0.59.0/24, +10.0.60.0/24, +10.0.61.0/24, +10.0.62.0/24, +10.0.63.0/24, +10.0.64.0/24, +10.0.65.0/24, +10.0.66.0/24, +10.0.67.0/24, +10.0.68.0/24, +10.0.69.0/24, +10.0.70.0/24, +10.0.71.0/24, +10.0.72.0/24, +10.0.73.0/24, +10.0.74.0/24, +10.0.75.0/24, +10.0.76.0/24, +10.0.77.0/24, +10.0.78.0/24, +10.0.79.0/24, +10.0.80.0/24, +10.0.81.0/24, +10.0.82.0/24, +10.0.83.0/24, +10.0.84.0/24, +10.0.85.0/24, +10.0.86.0/24, +10.0.87.0/24, +10.0.88.0/24, +10.0.89.0/24, +10.0.90.0/24, +10.0.91.0/24, +10.0.92.0/24, +10.0.93.0/24, +10.0.94.0/24, +10.0.95.0/24, +10.0.96.0/24, +10.0.97.0/24, +10.0.98.0/24, +10.0.99.0/24, +10.0.100.0/24, +10.0.101.0/24, +10.0.102.0/24, +10.0.103.0/24, +10.0.104.0/24, +10.0.105.0/24, +10.0.106.0/24, +10.0.107.0/24, +10.0.108.0/24, +10.0.109.0/24, +10.0.110.0/24, +10.0.111.0/24, +10.0.112.0/24, +10.0.113.0/24, +10.0.114.0/24, +10.0.115.0/24, +10.0.116.0/24, +10.0.117.0/24, +10.0.118.0/24, +10.0.119.0/24, +10.0.120.0/24, +10.0.121.0/24, +10.0.122.0/24, +10.0.123.0/24, +10.0.124.0/24, +10.0.125.0/24, +10.0.126.0/24, +10.0.127.0/24, +10.0.128.0/24, +10.0.129.0/24, +10.0.130.0/24, +10.0.131.0/24, +10.0.132.0/24, +10.0.133.0/24, +10.0.134.0/24, +10.0.135.0/24, +10.0.136.0/24, +10.0.137.0/24, +10.0.138.0/24, +10.0.139.0/24, +10.0.140.0/24, +10.0.141.0/24, +10.0.142.0/24, +10.0.143.0/24, +10.0.144.0/24, +10.0.145.0/24, +10.0.146.0/24, +10.0.147.0/24, +10.0.148.0/24, +10.0.149.0/24, +10.0.150.0/24, +10.0.151.0/24, +10.0.152.0/24, +10.0.153.0/24, +10.0.154.0/24, +10.0.155.0/24, +10.0.156.0/24, +10.0.157.0/24, +10.0.158.0/24, +10.0.159.0/24, +10.0.160.0/24, +10.0.161.0/24, +10.0.162.0/24, +10.0.163.0/24, +10.0.164.0/24, +10.0.165.0/24, +10.0.166.0/24, +10.0.167.0/24, +10.0.168.0/24, +10.0.169.0/24, +10.0.170.0/24, +10.0.171.0/24, +10.0.172.0/24, +10.0.173.0/24, +10.0.174.0/24, +10.0.175.0/24, +10.0.176.0/24, +10.0.177.0/24, +10.0.178.0/24, +10.0.179.0/24, +10.0.180.0/24, +10.0.181.0/24, +10.0.182.0/24, +10.0.183.0/24, +10.0.184.0/24, +10.0.185.0/24, +10.0.186.0/24, +10.0.187.0/24, +10.0.188.0/24, +10.0.189.0/24, +10.0.190.0/24, +10.0.191.0/24, +10.0.192.0/24, +10.0.193.0/24, +10.0.194.0/24, +10.0.195.0/24, +10.0.196.0/24, +10.0.197.0/24, +10.0.198.0/24, +10.0.199.0/24, +10.0.200.0/24, +10.0.201.0/24, +10.0.202.0/24, +10.0.203.0/24, +10.0.204.0/24, +10.0.205.0/24, +10.0.206.0/24, +10.0.207.0/24, +10.0.208.0/24, +10.0.209.0/24, +10.0.210.0/24, +10.0.211.0/24, +10.0.212.0/24, +10.0.213.0/24, +10.0.214.0/24, +10.0.215.0/24, +10.0.216.0/24, +10.0.217.0/24, +10.0.218.0/24, +10.0.219.0/24, +10.0.220.0/24, +10.0.221.0/24, +10.0.222.0/24, +10.0.223.0/24, +10.0.224.0/24, +10.0.225.0/24, +10.0.226.0/24, +10.0.227.0/24, +10.0.228.0/24, +10.0.229.0/24, +10.0.230.0/24, +10.0.231.0/24, +10.0.232.0/24, +10.0.233.0/24, +10.0.234.0/24, +10.0.235.0/24, +10.0.236.0/24, +10.0.237.0/24, +10.0.238.0/24, +10.0.239.0/24, +10.0.240.0/24, +10.0.241.0/24, +10.0.242.0/24, +10.0.243.0/24, +10.0.244.0/24, +10.0.245.0/24, +10.0.246.0/24, +10.0.247.0/24, +10.0.248.0/24, +10.0.249.0/24…', 'access.restriction.enabled: false → true; access.restriction.sources: +10.0.0.0/24, +10.0.1.0/24, +10.0.2.0/24, +10.0.3.0/24, +10.0.4.0/24 and 495 more; access.restriction.sources: +10.0.5.0/24, +10.0.6.0/24, +10.0.7.0/24, +10.0.8.0/24, +10.0.9.0/24, +10.0.10.0/24, +10.0.11.0/24, +10.0.12.0/24, +10.0.13.0/24, +10.0.14.0/24, +10.0.15.0/24, +10.0.16.0/24, +10.0.17.0/24, +10.0.18.0/24, +10.0.19.0/24, +10.0.20.0/24, +10.0.21.0/24, +10.0.22.0/24, +10.0.23.0/24, +10.0.24.0/24, +10.0.25.0/24, +10.0.26.0/24, +10.0.27.0/24, +10.0.28.0/24, +10.0.29.0/24, +10.0.30.0/24, +10.0.31.0/24, +10.0.32.0/24, +10.0.33.0/24, +10.0.34.0/24, +10.0.35.0/24, +10.0.36.0/24, +10.0.37.0/24, +10.0.38.0/24, +10.0.39.0/24, +10.0.40.0/24, +10.0.41.0/24, +10.0.42.0/24, +10.0.43.0/24, +10.0.44.0/24, +10.0.45.0/24, +10.0.46.0/24, +10.0.47.0/24, +10.0.48.0/24, +10.0.49.0/24, +10.0.50.0/24, +10.0.51.0/24, +10.0.52.0/24, +10.0.53.0/24, +10.0.54.0/24, +10.0.55.0/24, +10.0.56.0/24, +10.0.57.0/24, +10.0.58.0/24, +10.0.59.0/24, +10.0.60.0/24, +10.0.61.0/24, +10.0.62.0/24, +10.0.63.0/24, +10.0.64.0/24, +10.0.65.0/24, +10.0.66.0/24, +10.0.67.0/24, +10.0.68.0/24, +10.0.69.0/24, +10.0.70.0/24, +10.0.71.0/24, +10.0.72.0/24, +10.0.73.0/24, +10.0.74.0/24, +10.0.75.0/24, +10.0.76.0/24, +10.0.77.0/24, +10.0.78.0/24, +10.0.79.0/24, +10.0.80.0/24, +10.0.81.0/24, +10.0.82.0/24, +10.0.83.0/24, +10.0.84.0/24, +10.0.85.0/24, +10.0.86.0/24, +10.0.87.0/24, +10.0.88.0/24, +10.0.89.0/24, +10.0.90.0/24, +10.0.91.0/24, +10.0.92.0/24, +10.0.93.0/24, +10.0.94.0/24, +10.0.95.0/24, +10.0.96.0/24, +10.0.97.0/24, +10.0.98.0/24, +10.0.99.0/24, +10.0.100.0/24, +10.0.101.0/24, +10.0.102.0/24, +10.0.103.0/24, +10.0.104.0/24, +10.0.105.0/24, +10.0.106.0/24, +10.0.107.0/24, +10.0.108.0/24, +10.0.109.0/24, +10.0.110.0/24, +10.0.111.0/24, +10.0.112.0/24, +10.0.113.0/24, +10.0.114.0/24, +10.0.115.0/24, +10.0.116.0/24, +10.0.117.0/24, +10.0.118.0/24, +10.0.119.0/24, +10.0.120.0/24, +10.0.121.0/24, +10.0.122.0/24, +10.0.123.0/24, +10.0.124.0/24, +10.0.125.0/24, +10.0.126.0/24, +10.0.127.0/24, +10.0.128.0/24, +10.0.129.0/24, +10.0.130.0/24, +10.0.131.0/24, +10.0.132.0/24, +10.0.133.0/24, +10.0.134.0/24, +10.0.135.0/24, +10.0.136.0/24, +10.0.137.0/24, +10.0.138.0/24, +10.0.139.0/24, +10.0.140.0/24, +10.0.141.0/24, +10.0.142.0/24, +10.0.143.0/24, +10.0.144.0/24, +10.0.145.0/24, +10.0.146.0/24, +10.0.147.0/24, +10.0.148.0/24, +10.0.149.0/24, +10.0.150.0/24, +10.0.151.0/24, +10.0.152.0/24, +10.0.153.0/24, +10.0.154.0/24, +10.0.155.0/24, +10.0.156.0/24, +10.0.157.0/24, +10.0.158.0/24, +10.0.159.0/24, +10.0.160.0/24, +10.0.161.0/24, +10.0.162.0/24, +10.0.163.0/24, +10.0.164.0/24, +10.0.165.0/24, +10.0.166.0/24, +10.0.167.0/24, +10.0.168.0/24, +10.0.169.0/24, +10.0.170.0/24, +10.0.171.0/24, +10.0.172.0/24, +10.0.173.0/24, +10.0.174.0/24, +10.0.175.0/24, +10.0.176.0/24, +10.0.177.0/24, +10.0.178.0/24, +10.0.179.0/24, +10.0.180.0/24, +10.0.181.0/24, +10.0.182.0/24, +10.0.183.0/24, +10.0.184.0/24, +10.0.185.0/24, +10.0.186.0/24, +10.0.187.0/24, +10.0.188.0/24, +10.0.189.0/24, +10.0.190.0/24, +10.0.191.0/24, +10.0.192.0/24, +10.0.193.0/24, +10.0.194.0/24, +10.0.195.0/24, +10.0.196.0/24, +10.0.197.0/24, +10.0.198.0/24, +10.0.199.0/24, +10.0.200.0/24, +10.0.201.0/24, +10.0.202.0/24, +10.0.203.0/24, +10.0.204.0/24, +10.0.205.0/24, +10.0.206.0/24, +10.0.207.0/24, +10.0.208.0/24, +10.0.209.0/24, +10.0.210.0/24, +10.0.211.0/24, +10.0.212.0/24, +10.0.213.0/24, +10.0.214.0/24, +10.0.215.0/24, +10.0.216.0/24, +10.0.217.0/24, +10.0.218.0/24, +10.0.219.0/24, +10.0.220.0/24, +10.0.221.0/24, +10.0.222.0/24, +10.0.223.0/24, +10.0.224.0/24, +10.0.225.0/24, +10.0.226.0/24, +10.0.227.0/24, +10.0.228.0/24, +10.0.229.0/24, +10.0.230.0/24, +10.0.231.0/24, +10.0.232.0/24, +10.0.233.0/24, +10.0.234.0/24, +10.0.235.0/24, +10.0.236.0/24, +10.0.237.0/24, +10.0.238.0/24, +10.0.239.0/24, +10.0.240.0/24, +10.0.241.0/24, +10.0.242.0/24, +10.0.243.0/24, +10.0.244.0/24, +10.0.245.0/24, +10.0.246.0/24, +10.0.247.0/24, +10.0.248.0/24, +10.0.249.0/24, +10.1.0.0/24, +10.1.1.0/24, +10.1.2.0/24, +10.1.3.0/24, +10.1.4.0/24, +10.1.5.0/24, +10.1.6.0/24, +10.1.7.0/24, +10.1.8.0/24, +10.1.9.0/24, +10.1.10.0/24, +10.1.11.0/24, +10.1.12.0/24, +10.1.13.0/24, +10.1.14.0/24, +10.1.15.0/24, +10.1.16.0/24, +10.1.17.0/24, +10.1.18.0/24, +10.1.19.0/24, +10.1.20.0/24, +10.1.21.0/24, +10.1.22.0/24, +10.1.23.0/24, +10.1.24.0/24, +10.1.25.0/24, +10.1.26.0/24, +10.1.27.0/24, +10.1.28.0/24, +10.1.29.0/24, +10.1.30.0/24, +10.1.31.0/24, +10.1.32.0/24, +10.1.33.0/24, +10.1.34.0/24, +10.1.35.0/24, +10.1.36.0/24, +10.1.37.0/24, +10.1.38.0/24, +10.1.39.0/24, +10.1.40.0/24, +10.1.41.0/24, +10.1.42.0/24, +10.1.43.0/24, +10.1.44.0/24, +10.1.45.0/24, +10.1.46.0/24, +10.1.47.0/24, +10.1.48.0/24, +10.1.49.0/24, +10.1.50.0/24, +10.1.51.0/24, +10.1.52.0/24, +10.1.53.0/24, +10.1.54.0/24, +10.1.55.0/24, +10.1.56.0/24, +10.1.57.0/24, +10.1.58.0/24, +10.1.59.0/24, +10.1.60.0/24, +10.1.61.0/24, +10.1.62.0/24, +10.1.63.0/24, +10.1.64.0/24, +10.1.65.0/24, +10.1.66.0/24, +10.1.67.0/24, +10.1.68.0/24, +10.1.69.0/24, +10.1.70.0/24, +10.1.71.0/24, +10.1.72.0/24, +10.1.73.0/24, +10.1.74.0/24, +10.1.75.0/24, +10.1.76.0/24, +10.1.77.0/24, +10.1.78.0/24, +10.1.79.0/24, +10.1.80.0/24, +10.1.81.0/24, +10.1.82.0/24, +10.1.83.0/24, +10.1.84.0/24, +10.1.85.0/24, +10.1.86.0/24, +10.1.87.0/24, +10.1.88.0/24, +10.1.89.0/24, +10.1.90.0/24, +10.1.91.0/24, +10.1.92.0/24, +10.1.93.0/24, +10.1.94.0/24, +10.1.95.0/24, +10.1.96.0/24, +10.1.97.0/24, +10.1.98.0/24, +10.1.99.0/24, +10.1.100.0/24, +10.1.101.0/24, +10.1.102.0/24, +10.1.103.0/24, +10.1.104.0/24, +10.1.105.0/24, +10.1.106.0/24, +10.1.107.0/24, +10.1.108.0/24, +10.1.109.0/24, +10.1.110.0/24, +10.1.111.0/24, +10.1.112.0/24, +10.1.113.0/24, +10.1.114.0/24, +10.1.115.0/24, +10.1.116.0/24, +10.1.117.0/24, +10.1.118.0/24, +10.1.119.0/24, +10.1.120.0/24, +10.1.121.0/24, +10.1.122.0/24, +10.1.123.0/24, +10.1.124.0/24, +10.1.125.0/24, +10.1.126.0/24, +10.1.127.0/24, +10.1.128.0/24, +10.1.129.0/24, +10.1.130.0/24, +10.1.131.0/24, +10.1.132.0/24, +10.1.133.0/24, +10.1.134.0/24, +10.1.135.0/24, +10.1.136.0/24, +10.1.137.0/24, +10.1.138.0/24, +10.1.139.0/24, +10.1.140.0/24, +10.1.141.0/24, +10.1.142.0/24, +10.1.143.0/24, +10.1.144.0/24, +10.1.145.0/24, +10.1.146.0/24, +10.1.147.0/24, +10.1.148.0/24, +10.1.149.0/24, +10.1.150.0/24, +10.1.151.0/24, +10.1.152.0/24, +10.1.153.0/24, +10.1.154.0/24, +10.1.155.0/24, +10.1.156.0/24, +10.1.157.0/24, +10.1.158.0/24, +10.1.159.0/24, +10.1.160.0/24, +10.1.161.0/24, +10.1.162.0/24, +10.1.163.0/24, +10.1.164.0/24, +10.1.165.0/24, +10.1.166.0/24, +10.1.167.0/24, +10.1.168.0/24, +10.1.169.0/24, +10.1.170.0/24, +10.1.171.0/24, +10.1.172.0/24, +10.1.173.0/24, +10.1.174.0/24, +10.1.175.0/24, +10.1.176.0/24, +10.1.177.0/24, +10.1.178.0/24, +10.1.179.0/24, +10.1.180.0/24, +10.1.181.0/24, +10.1.182.0/24, +10.1.183.0/24, +10.1.184.0/24, +10.1.185.0/24, +10.1.186.0/24, +10.1.187.0/24, +10.1.188.0/24, +10.1.189.0/24, +10.1.190.0/24, +10.1.191.0/24, +10.1.192.0/24, +10.1.193.0/24, +10.1.194.0/24, +10.1.195.0/24, +10.1.196.0/24, +10.1.197.0/24, +10.1.198.0/24, +10.1.199.0/24, +10.1.200.0/24, +10.1.201.0/24, +10.1.202.0/24, +10.1.203.0/24, +10.1.204.0/24, +10.1.205.0/24, +10.1.206.0/24, +10.1.207.0/24, +10.1.208.0/24, +10.1.209.0/24, +10.1.210.0/24, +10.1.211.0/24, +10.1.212.0/24, +10.1.213.0/24, +10.1.214.0/24, +10.1.215.0/24, +10.1.216.0/24, +10.1.217.0/24, +10.1.218.0/24, +10.1.219.0/24, +10.1.220.0/24, +10.1.221.0/24, +10.1.222.0/24, +10.1.223.0/24, +10.1.224.0/24, +10.1.225.0/24, +10.1.226.0/24, +10.1.227.0/24, +10.1.228.0/24, +10.1.229.0/24, +10.1.230.0/24, +10.1.231.0/24, +10.1.232.0/24, +10.1.233.0/24, +10.1.234.0/24, +10.1.235.0/24, +10.1.236.0/24, +10.1.237.0/24, +10.1.238.0/24, +10.1.239.0/24, +10.1.240.0/24, +10.1.241.0/24, +10.1.242.0/24, +10.1.243.0/24, +10.1.244.0/24, +10.1.245.0/24, +10.1.246.0/24, +10.1.247.0/24, +10.1.248.0/24, +10.1.249.0/24
samplers
ci@example.com', 1799555032417);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (34, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'changed token scoped (613ec50765b2638cde3e9923db116a43); attributes.site: none → Hall 9', 'changed token scoped (613ec50765b2638cde3e9923db116a43); attributes.site: none → hall 9
managed
ci@example.com', 1799555033137);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (36, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'UpdatedCluster', 'balancing.fair_share: false → true', 'balancing.fair_share: false → true
pool
ci@example.com', 1799555033751);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (37, 'ci@example.com', '127.0.0.1', 'Cluster', 'discovered', 'UpdatedCluster', 'balancing.policy: least_requests → consistent_hash; balancing.hash_on: source → resource:service.name', 'balancing.policy: least_requests → consistent_hash; balancing.hash_on: source → resource:service.name
discovered
ci@example.com', 1799555034028);

INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (1, 262, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"m-1"},{"path":["address"],"old":null,"new":"127.77.0.1"},{"path":["port"],"old":null,"new":911},{"path":["services"],"old":null,"new":"{http=901}"},{"path":["enabled"],"old":null,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (2, 262, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"m-2"},{"path":["address"],"old":null,"new":"127.77.0.1"},{"path":["port"],"old":null,"new":913},{"path":["services"],"old":null,"new":"{http=901}"},{"path":["enabled"],"old":null,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (3, 262, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"m-3"},{"path":["address"],"old":null,"new":"127.77.0.1"},{"path":["port"],"old":null,"new":915},{"path":["services"],"old":null,"new":"{http=901}"},{"path":["enabled"],"old":null,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (4, 267, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"s-1"},{"path":["address"],"old":null,"new":"127.77.0.1"},{"path":["port"],"old":null,"new":917},{"path":["services"],"old":null,"new":"{http=901}"},{"path":["enabled"],"old":null,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (5, 267, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"s-2"},{"path":["address"],"old":null,"new":"127.77.0.1"},{"path":["port"],"old":null,"new":919},{"path":["services"],"old":null,"new":"{http=901}"},{"path":["enabled"],"old":null,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (6, 267, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"s-3"},{"path":["address"],"old":null,"new":"127.77.0.1"},{"path":["port"],"old":null,"new":921},{"path":["services"],"old":null,"new":"{http=901}"},{"path":["enabled"],"old":null,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (7, 1686, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"managed"},{"path":["type"],"old":null,"new":"managed"},{"path":["port"],"old":null,"new":8081},{"path":["enabled"],"old":null,"new":true},{"path":["tls"],"old":null,"new":{"enabled":true}},{"path":["directors"],"old":null,"new":[{"name":"m-1","address":"127.77.0.1","port":911,"weight":100,"services":{"http":901},"enabled":true},{"name":"m-2","address":"127.77.0.1","port":913,"weight":100,"services":{"http":901},"enabled":true},{"name":"m-3","address":"127.77.0.1","port":915,"weight":100,"services":{"http":901},"enabled":true}]},{"path":["access"],"old":null,"new":{"restriction":{"enabled":true,"sources":["127.0.0.1","192.0.2.10-192.0.2.20","2001:db8::/32"]},"deny":[],"tokens":{"enabled":true,"issuers":[]}}},{"path":["balancing"],"old":null,"new":{"policy":"round_robin","hash_on":"source","hash_load_limit":150,"drain_linger":"35s","slow_start":"0s","prefer_local_zone":false,"local_zone_min_percent":50,"panic_threshold":50,"fair_share":false,"circuit_breaker":{"max_in_flight":0,"failures":5},"rebalance":{"automatic":true,"percent_per_second":2,"delay":"10s","grace":"30s","close_tcp":false}}},{"path":["health"],"old":null,"new":{"check":"http","service":"http","path":"/health","interval":"500ms","timeout":"5s","silence_timeout":"10s","healthy_after":2,"unhealthy_after":2}},{"path":["retry"],"old":null,"new":{"budget_percent":10,"minimum_per_second":10}},{"path":["services"],"old":null,"new":{}}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (8, 2504, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"self-managed"},{"path":["type"],"old":null,"new":"self_managed"},{"path":["port"],"old":null,"new":8081},{"path":["enabled"],"old":null,"new":true},{"path":["tls"],"old":null,"new":{"enabled":true,"certificate":"-----BEGIN CERTIFICATE-----\nMIIBhzCCASygAwIBAgIUFSn9PqvPokSlB692iVy107+DUMwwCgYIKoZIzj0EAwIw\nDzENMAsGA1UEAwwEbWVzaDAgFw0yNzAxMTAwNDIzMTRaGA8yMTI2MTIxNzA0MjMx\nNFowDzENMAsGA1UEAwwEbWVzaDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABIOB\n7P7K4Ohvy8cdRHVSoD+FNX512Hv7YiKFBNArZ1cN4hjbKv75KCnH3HCZbE+BlWde\ndklkNm+4BASQoTY91mGjZDBiMB0GA1UdDgQWBBQk6XYOr/nIaSrV1By8xV0uz9nF\nhDAfBgNVHSMEGDAWgBQk6XYOr/nIaSrV1By8xV0uz9nFhDAPBgNVHRMBAf8EBTAD\nAQH/MA8GA1UdEQQIMAaHBH8AAAEwCgYIKoZIzj0EAwIDSQAwRgIhAKrOiOAOR4lk\n3F1YxNjRQBGpwV/H7d3S8cg8AsPvHE80AiEAq5+ZWTwW4ewEPQJZVq4xAOwlhvDK\nn6grUcs8UXUNheg=\n-----END CERTIFICATE-----\n"}},{"path":["directors"],"old":null,"new":[{"name":"s-1","address":"127.77.0.1","port":917,"weight":100,"services":{"http":901},"enabled":true},{"name":"s-2","address":"127.77.0.1","port":919,"weight":100,"services":{"http":901},"enabled":true},{"name":"s-3","address":"127.77.0.1","port":921,"weight":100,"services":{"http":901},"enabled":true}]},{"path":["access"],"old":null,"new":{"restriction":{"enabled":false,"sources":[]},"deny":[],"tokens":{"enabled":false,"issuers":[]}}},{"path":["balancing"],"old":null,"new":{"policy":"least_requests","hash_on":"source","hash_load_limit":150,"drain_linger":"35s","slow_start":"0s","prefer_local_zone":false,"local_zone_min_percent":50,"panic_threshold":50,"fair_share":false,"circuit_breaker":{"max_in_flight":0,"failures":5},"rebalance":{"automatic":true,"percent_per_second":2,"delay":"10s","grace":"30s","close_tcp":false}}},{"path":["health"],"old":null,"new":{"check":"tcp","service":"http","path":"/health","interval":"2s","timeout":"400ms","silence_timeout":"10s","healthy_after":2,"unhealthy_after":2}},{"path":["retry"],"old":null,"new":{"budget_percent":20,"minimum_per_second":10}},{"path":["services"],"old":null,"new":{}},{"path":["update"],"old":null,"new":{"mode":"auto","method":"schedule","version":"1.0.0","cron":"0 2 * * SUN-THU","interval":"30s","time_zone":"UTC","drain_timeout":"1m","health_timeout":"5m","soak":"1m","canary":0,"allow_version_skip":false}},{"secret":"tls.private_key","old":null,"new":"56d8039c938668bf"}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (9, 18, NULL, '');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (10, 49, NULL, '');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (11, 49, NULL, '');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (12, 49, NULL, '');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (13, 29, NULL, '');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (14, 291, NULL, '{"format":1,"fields":[{"path":["tokens","e47eb2bc2b5b4dfcf24f8bf8e612051c"],"old":null,"new":{"name":"valid","sources":[],"listeners":[],"expires":"never","revoked":false,"attributes":{},"bytes_per_second":"unlimited"}}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (15, 357, NULL, '{"format":1,"fields":[{"path":["tokens","613ec50765b2638cde3e9923db116a43"],"old":null,"new":{"name":"scoped","sources":["192.0.2.0/24"],"listeners":["agents"],"expires":"never","revoked":false,"attributes":{},"bytes_per_second":"unlimited"}}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (16, 333, NULL, '{"format":1,"fields":[{"path":["tokens","7d692091bbd1f3923adfba6f3ba9e7fe"],"old":null,"new":{"name":"revoked","sources":[],"listeners":[],"expires":"2028-01-10T04:23:42.307Z","revoked":false,"attributes":{},"bytes_per_second":"unlimited"}}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (17, 167, NULL, '{"format":1,"fields":[{"path":["tokens","7d692091bbd1f3923adfba6f3ba9e7fe","revoked"],"old":false,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (18, 166, NULL, '{"format":1,"fields":[{"path":["tokens","3f77c3d330954ce33781301c71a43506","revoked"],"old":false,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (19, 141, NULL, '{"format":1,"fields":[{"path":["enabled"],"old":true,"new":false}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (20, 164, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"spare"},{"path":["services"],"old":null,"new":""},{"path":["enabled"],"old":null,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (21, 88, NULL, '{"format":1,"fields":[{"path":["enabled"],"old":true,"new":false}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (22, 166, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"deleted"},{"path":["services"],"old":null,"new":""},{"path":["enabled"],"old":null,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (23, 166, NULL, '{"format":1,"fields":[{"path":["name"],"old":"deleted","new":null},{"path":["services"],"old":"","new":null},{"path":["enabled"],"old":true,"new":null}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (24, 202, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"firewall"},{"path":["type"],"old":null,"new":"firewall"},{"path":["cluster"],"old":null,"new":"managed"}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (25, 220, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"switch"},{"path":["type"],"old":null,"new":"Schalter für Büro 7"},{"path":["director"],"old":null,"new":"spare"}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (26, 57, NULL, '');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (29, 381, NULL, '{"format":1,"fields":[{"path":["tokens","05e72be060b1f9ddafacb4a173ff8a66"],"old":null,"new":{"name":"acme","sources":[],"listeners":[],"expires":"never","revoked":false,"attributes":{"site":"Hall 7","tenant":"acme"},"bytes_per_second":"10MiB"}}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (27, 4999, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"pool"},{"path":["type"],"old":null,"new":"pool"},{"path":["port"],"old":null,"new":8081},{"path":["enabled"],"old":null,"new":true},{"path":["tls"],"old":null,"new":{"enabled":false}},{"path":["directors"],"old":null,"new":[{"name":"p-1","address":"127.77.0.1","weight":100,"services":{"http":901},"description":"Rack 7","enabled":true}]},{"path":["access"],"old":null,"new":{"restriction":{"enabled":false,"sources":[]},"deny":[],"tokens":{"enabled":true,"issuers":[{"name":"pods","issuer":"kubernetes","audience":"usher","audience_claim":"aud","subjects":["sa:acme:*","sa:shop:agent"],"subject_claim":"sub","attributes":{"site":"Hall 7","tenant":{"claim":"/kubernetes.io/namespace"}},"bytes_per_second":"5MiB","keys_url":"http://127.77.0.1:901/keys"},{"name":"provider","issuer":"https://127.77.0.1:901/realm","audience":"telemetry","audience_claim":"aud","subjects":["*"],"subject_claim":"sub","attributes":{"tenant":"partners"},"bytes_per_second":"unlimited","ca":"-----BEGIN CERTIFICATE-----\nMIIBjDCCATKgAwIBAgIUaBqfUPGkql35iGfXhQ6aJCuR5M0wCgYIKoZIzj0EAwIw\nEjEQMA4GA1UEAwwHY29udHJvbDAgFw0yNzAxMTAwNDIyMTNaGA8yMTI2MTIxNzA0\nMjIxM1owEjEQMA4GA1UEAwwHY29udHJvbDBZMBMGByqGSM49AgEGCCqGSM49AwEH\nA0IABEmZQadDEL20cs9lubyl6iGz3DoYVJgJm8wN8HPNiZJ26RJ5X0YcwSH+bAyL\ncDuLnF5Fr2S0rGLW94KCdGInDC6jZDBiMB0GA1UdDgQWBBQhcsD0xxcCjWI+1BvL\nJyBDB9Iv3zAfBgNVHSMEGDAWgBQhcsD0xxcCjWI+1BvLJyBDB9Iv3zAPBgNVHRMB\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBH8AAAEwCgYIKoZIzj0EAwIDSAAwRQIhANgK\ngUmTKCwQTUVj6lWxhs3ekwTRCvRBrNj86wjV1NucAiAWwmaMMjWvRV18Q2GhLQXb\nGyXYyOFRnr4jpSQuPGDZSw==\n-----END CERTIFICATE-----\n","proxy":"http://(not shown)@127.77.0.3:908"},{"name":"clients","issuer":"cognito","audience":"agents","audience_claim":"client_id","subjects":["collector"],"subject_claim":"azp","attributes":{"tenant":"acme"},"bytes_per_second":"unlimited","keys_url":"http://127.77.0.1:901/keys"}]}}},{"path":["balancing"],"old":null,"new":{"policy":"least_requests","hash_on":"source","hash_load_limit":150,"drain_linger":"35s","slow_start":"0s","prefer_local_zone":false,"local_zone_min_percent":50,"panic_threshold":40,"fair_share":false,"circuit_breaker":{"max_in_flight":0,"failures":5},"rebalance":{"automatic":true,"percent_per_second":2,"delay":"10s","grace":"30s","close_tcp":true}}},{"path":["health"],"old":null,"new":{"check":"tcp","service":"http","path":"/health","interval":"500ms","timeout":"400ms","silence_timeout":"20s","healthy_after":2,"unhealthy_after":2}},{"path":["retry"],"old":null,"new":{"budget_percent":20,"minimum_per_second":10}},{"path":["services"],"old":null,"new":{"http":{"protocol":"auto","tls":{"enabled":false},"headers":{"set":{"Authorization":{"secret":"(not shown)"},"X-Licence":{"secret":"(not shown)"},"X-Region":"eu-west","X-Scope-OrgID":{"token_attribute":"tenant"}},"remove":["Cookie"],"health_checks":false},"compression":"gzip"}}},{"secret":"access.tokens.issuers.provider.proxy","old":null,"new":"3de11ee113ab2948"},{"secret":"services.http.headers.set.Authorization","old":null,"new":"e4c5b541e7fcbcf4"},{"secret":"services.http.headers.set.X-Licence","old":null,"new":"88a2dc9b236a4c24"}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (28, 1381, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"discovered"},{"path":["type"],"old":null,"new":"pool"},{"path":["port"],"old":null,"new":8081},{"path":["enabled"],"old":null,"new":true},{"path":["tls"],"old":null,"new":{"enabled":false}},{"path":["directors"],"old":null,"new":[]},{"path":["access"],"old":null,"new":{"restriction":{"enabled":false,"sources":[]},"deny":[],"tokens":{"enabled":false,"issuers":[]}}},{"path":["balancing"],"old":null,"new":{"policy":"least_requests","hash_on":"source","hash_load_limit":150,"drain_linger":"35s","slow_start":"0s","prefer_local_zone":false,"local_zone_min_percent":50,"panic_threshold":50,"fair_share":false,"circuit_breaker":{"max_in_flight":0,"failures":5},"rebalance":{"automatic":true,"percent_per_second":2,"delay":"10s","grace":"30s","close_tcp":false}}},{"path":["health"],"old":null,"new":{"check":"tcp","service":"http","port":907,"path":"/health","interval":"500ms","timeout":"400ms","silence_timeout":"10s","healthy_after":2,"unhealthy_after":2}},{"path":["retry"],"old":null,"new":{"budget_percent":20,"minimum_per_second":10}},{"path":["services"],"old":null,"new":{}},{"path":["discover"],"old":null,"new":{"dns":"collectors.test","services":{"http":901},"refresh":"30s","slow_start":"10s","resolvers":["127.0.0.1:953"]}}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (30, 691, NULL, '{"format":1,"fields":[{"path":["tokens","05e72be060b1f9ddafacb4a173ff8a66","name"],"old":"acme","new":"acme.old-05e72be0"},{"path":["tokens","05e72be060b1f9ddafacb4a173ff8a66","expires"],"old":"never","new":"2027-01-10T04:23:47.673Z"},{"path":["tokens","6c313e13d4fddb44e430eec48653f3f3"],"old":null,"new":{"name":"acme","sources":[],"listeners":[],"expires":"never","revoked":false,"attributes":{"site":"Hall 7","tenant":"acme"},"bytes_per_second":"10MiB"}}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (31, 1463, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"samplers"},{"path":["type"],"old":null,"new":"pool"},{"path":["port"],"old":null,"new":8081},{"path":["enabled"],"old":null,"new":true},{"path":["tls"],"old":null,"new":{"enabled":false}},{"path":["directors"],"old":null,"new":[{"name":"t-1","address":"127.77.0.1","weight":100,"services":{"http":901},"enabled":true}]},{"path":["access"],"old":null,"new":{"restriction":{"enabled":false,"sources":[]},"deny":[],"tokens":{"enabled":false,"issuers":[]}}},{"path":["balancing"],"old":null,"new":{"policy":"consistent_hash","hash_on":"trace_id","hash_load_limit":150,"drain_linger":"20s","slow_start":"0s","prefer_local_zone":false,"local_zone_min_percent":50,"panic_threshold":50,"fair_share":false,"circuit_breaker":{"max_in_flight":0,"failures":5},"rebalance":{"automatic":true,"percent_per_second":2,"delay":"10s","grace":"30s","close_tcp":false}}},{"path":["health"],"old":null,"new":{"check":"none","service":"http","path":"/health","interval":"500ms","timeout":"400ms","silence_timeout":"10s","healthy_after":2,"unhealthy_after":2}},{"path":["retry"],"old":null,"new":{"budget_percent":20,"minimum_per_second":10}},{"path":["services"],"old":null,"new":{"http":{"protocol":"auto","tls":{"enabled":false},"path_prefix":"/otlp","host":"director","traces":{"export_size":"8MiB","part_size":"1MiB","gzip":true}}}}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (35, 153, NULL, '{"format":1,"fields":[{"path":["type"],"old":"firewall","new":"router"}],"kind":"DEVICE","key":"firewall","created":1799555024419}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (32, 284, NULL, '{"format":1,"fields":[{"path":["access","deny"],"added":["127.0.0.3","198.51.100.10-198.51.100.20","2001:db8:bad::/48"],"removed":[],"moved":[],"order":[]}],"kind":"CLUSTER","key":"pool","created":1799555025515}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (33, 15906, 'access.restriction.enabled: false → true; access.restriction.sources: +10.0.0.0/24, +10.0.1.0/24, +10.0.2.0/24, +10.0.3.0/24, +10.0.4.0/24 and 495 more; access.restriction.sources: +10.0.5.0/24, +10.0.6.0/24, +10.0.7.0/24, +10.0.8.0/24, +10.0.9.0/24, +10.0.10.0/24, +10.0.11.0/24, +10.0.12.0/24, +10.0.13.0/24, +10.0.14.0/24, +10.0.15.0/24, +10.0.16.0/24, +10.0.17.0/24, +10.0.18.0/24, +10.0.19.0/24, +10.0.20.0/24, +10.0.21.0/24, +10.0.22.0/24, +10.0.23.0/24, +10.0.24.0/24, +10.0.25.0/24, +10.0.26.0/24, +10.0.27.0/24, +10.0.28.0/24, +10.0.29.0/24, +10.0.30.0/24, +10.0.31.0/24, +10.0.32.0/24, +10.0.33.0/24, +10.0.34.0/24, +10.0.35.0/24, +10.0.36.0/24, +10.0.37.0/24, +10.0.38.0/24, +10.0.39.0/24, +10.0.40.0/24, +10.0.41.0/24, +10.0.42.0/24, +10.0.43.0/24, +10.0.44.0/24, +10.0.45.0/24, +10.0.46.0/24, +10.0.47.0/24, +10.0.48.0/24, +10.0.49.0/24, +10.0.50.0/24, +10.0.51.0/24, +10.0.52.0/24, +10.0.53.0/24, +10.0.54.0/24, +10.0.55.0/24, +10.0.56.0/24, +10.0.57.0/24, +10.0.58.0/24, +10.0.59.0/24, +10.0.60.0/24, +10.0.61.0/24, +10.0.62.0/24, +10.0.63.0/24, +10.0.64.0/24, +10.0.65.0/24, +10.0.66.0/24, +10.0.67.0/24, +10.0.68.0/24, +10.0.69.0/24, +10.0.70.0/24, +10.0.71.0/24, +10.0.72.0/24, +10.0.73.0/24, +10.0.74.0/24, +10.0.75.0/24, +10.0.76.0/24, +10.0.77.0/24, +10.0.78.0/24, +10.0.79.0/24, +10.0.80.0/24, +10.0.81.0/24, +10.0.82.0/24, +10.0.83.0/24, +10.0.84.0/24, +10.0.85.0/24, +10.0.86.0/24, +10.0.87.0/24, +10.0.88.0/24, +10.0.89.0/24, +10.0.90.0/24, +10.0.91.0/24, +10.0.92.0/24, +10.0.93.0/24, +10.0.94.0/24, +10.0.95.0/24, +10.0.96.0/24, +10.0.97.0/24, +10.0.98.0/24, +10.0.99.0/24, +10.0.100.0/24, +10.0.101.0/24, +10.0.102.0/24, +10.0.103.0/24, +10.0.104.0/24, +10.0.105.0/24, +10.0.106.0/24, +10.0.107.0/24, +10.0.108.0/24, +10.0.109.0/24, +10.0.110.0/24, +10.0.111.0/24, +10.0.112.0/24, +10.0.113.0/24, +10.0.114.0/24, +10.0.115.0/24, +10.0.116.0/24, +10.0.117.0/24, +10.0.118.0/24, +10.0.119.0/24, +10.0.120.0/24, +10.0.121.0/24, +10.0.122.0/24, +10.0.123.0/24, +10.0.124.0/24, +10.0.125.0/24, +10.0.126.0/24, +10.0.127.0/24, +10.0.128.0/24, +10.0.129.0/24, +10.0.130.0/24, +10.0.131.0/24, +10.0.132.0/24, +10.0.133.0/24, +10.0.134.0/24, +10.0.135.0/24, +10.0.136.0/24, +10.0.137.0/24, +10.0.138.0/24, +10.0.139.0/24, +10.0.140.0/24, +10.0.141.0/24, +10.0.142.0/24, +10.0.143.0/24, +10.0.144.0/24, +10.0.145.0/24, +10.0.146.0/24, +10.0.147.0/24, +10.0.148.0/24, +10.0.149.0/24, +10.0.150.0/24, +10.0.151.0/24, +10.0.152.0/24, +10.0.153.0/24, +10.0.154.0/24, +10.0.155.0/24, +10.0.156.0/24, +10.0.157.0/24, +10.0.158.0/24, +10.0.159.0/24, +10.0.160.0/24, +10.0.161.0/24, +10.0.162.0/24, +10.0.163.0/24, +10.0.164.0/24, +10.0.165.0/24, +10.0.166.0/24, +10.0.167.0/24, +10.0.168.0/24, +10.0.169.0/24, +10.0.170.0/24, +10.0.171.0/24, +10.0.172.0/24, +10.0.173.0/24, +10.0.174.0/24, +10.0.175.0/24, +10.0.176.0/24, +10.0.177.0/24, +10.0.178.0/24, +10.0.179.0/24, +10.0.180.0/24, +10.0.181.0/24, +10.0.182.0/24, +10.0.183.0/24, +10.0.184.0/24, +10.0.185.0/24, +10.0.186.0/24, +10.0.187.0/24, +10.0.188.0/24, +10.0.189.0/24, +10.0.190.0/24, +10.0.191.0/24, +10.0.192.0/24, +10.0.193.0/24, +10.0.194.0/24, +10.0.195.0/24, +10.0.196.0/24, +10.0.197.0/24, +10.0.198.0/24, +10.0.199.0/24, +10.0.200.0/24, +10.0.201.0/24, +10.0.202.0/24, +10.0.203.0/24, +10.0.204.0/24, +10.0.205.0/24, +10.0.206.0/24, +10.0.207.0/24, +10.0.208.0/24, +10.0.209.0/24, +10.0.210.0/24, +10.0.211.0/24, +10.0.212.0/24, +10.0.213.0/24, +10.0.214.0/24, +10.0.215.0/24, +10.0.216.0/24, +10.0.217.0/24, +10.0.218.0/24, +10.0.219.0/24, +10.0.220.0/24, +10.0.221.0/24, +10.0.222.0/24, +10.0.223.0/24, +10.0.224.0/24, +10.0.225.0/24, +10.0.226.0/24, +10.0.227.0/24, +10.0.228.0/24, +10.0.229.0/24, +10.0.230.0/24, +10.0.231.0/24, +10.0.232.0/24, +10.0.233.0/24, +10.0.234.0/24, +10.0.235.0/24, +10.0.236.0/24, +10.0.237.0/24, +10.0.238.0/24, +10.0.239.0/24, +10.0.240.0/24, +10.0.241.0/24, +10.0.242.0/24, +10.0.243.0/24, +10.0.244.0/24, +10.0.245.0/24, +10.0.246.0/24, +10.0.247.0/24, +10.0.248.0/24, +10.0.249.0/24, +10.1.0.0/24, +10.1.1.0/24, +10.1.2.0/24, +10.1.3.0/24, +10.1.4.0/24, +10.1.5.0/24, +10.1.6.0/24, +10.1.7.0/24, +10.1.8.0/24, +10.1.9.0/24, +10.1.10.0/24, +10.1.11.0/24, +10.1.12.0/24, +10.1.13.0/24, +10.1.14.0/24, +10.1.15.0/24, +10.1.16.0/24, +10.1.17.0/24, +10.1.18.0/24, +10.1.19.0/24, +10.1.20.0/24, +10.1.21.0/24, +10.1.22.0/24, +10.1.23.0/24, +10.1.24.0/24, +10.1.25.0/24, +10.1.26.0/24, +10.1.27.0/24, +10.1.28.0/24, +10.1.29.0/24, +10.1.30.0/24, +10.1.31.0/24, +10.1.32.0/24, +10.1.33.0/24, +10.1.34.0/24, +10.1.35.0/24, +10.1.36.0/24, +10.1.37.0/24, +10.1.38.0/24, +10.1.39.0/24, +10.1.40.0/24, +10.1.41.0/24, +10.1.42.0/24, +10.1.43.0/24, +10.1.44.0/24, +10.1.45.0/24, +10.1.46.0/24, +10.1.47.0/24, +10.1.48.0/24, +10.1.49.0/24, +10.1.50.0/24, +10.1.51.0/24, +10.1.52.0/24, +10.1.53.0/24, +10.1.54.0/24, +10.1.55.0/24, +10.1.56.0/24, +10.1.57.0/24, +10.1.58.0/24, +10.1.59.0/24, +10.1.60.0/24, +10.1.61.0/24, +10.1.62.0/24, +10.1.63.0/24, +10.1.64.0/24, +10.1.65.0/24, +10.1.66.0/24, +10.1.67.0/24, +10.1.68.0/24, +10.1.69.0/24, +10.1.70.0/24, +10.1.71.0/24, +10.1.72.0/24, +10.1.73.0/24, +10.1.74.0/24, +10.1.75.0/24, +10.1.76.0/24, +10.1.77.0/24, +10.1.78.0/24, +10.1.79.0/24, +10.1.80.0/24, +10.1.81.0/24, +10.1.82.0/24, +10.1.83.0/24, +10.1.84.0/24, +10.1.85.0/24, +10.1.86.0/24, +10.1.87.0/24, +10.1.88.0/24, +10.1.89.0/24, +10.1.90.0/24, +10.1.91.0/24, +10.1.92.0/24, +10.1.93.0/24, +10.1.94.0/24, +10.1.95.0/24, +10.1.96.0/24, +10.1.97.0/24, +10.1.98.0/24, +10.1.99.0/24, +10.1.100.0/24, +10.1.101.0/24, +10.1.102.0/24, +10.1.103.0/24, +10.1.104.0/24, +10.1.105.0/24, +10.1.106.0/24, +10.1.107.0/24, +10.1.108.0/24, +10.1.109.0/24, +10.1.110.0/24, +10.1.111.0/24, +10.1.112.0/24, +10.1.113.0/24, +10.1.114.0/24, +10.1.115.0/24, +10.1.116.0/24, +10.1.117.0/24, +10.1.118.0/24, +10.1.119.0/24, +10.1.120.0/24, +10.1.121.0/24, +10.1.122.0/24, +10.1.123.0/24, +10.1.124.0/24, +10.1.125.0/24, +10.1.126.0/24, +10.1.127.0/24, +10.1.128.0/24, +10.1.129.0/24, +10.1.130.0/24, +10.1.131.0/24, +10.1.132.0/24, +10.1.133.0/24, +10.1.134.0/24, +10.1.135.0/24, +10.1.136.0/24, +10.1.137.0/24, +10.1.138.0/24, +10.1.139.0/24, +10.1.140.0/24, +10.1.141.0/24, +10.1.142.0/24, +10.1.143.0/24, +10.1.144.0/24, +10.1.145.0/24, +10.1.146.0/24, +10.1.147.0/24, +10.1.148.0/24, +10.1.149.0/24, +10.1.150.0/24, +10.1.151.0/24, +10.1.152.0/24, +10.1.153.0/24, +10.1.154.0/24, +10.1.155.0/24, +10.1.156.0/24, +10.1.157.0/24, +10.1.158.0/24, +10.1.159.0/24, +10.1.160.0/24, +10.1.161.0/24, +10.1.162.0/24, +10.1.163.0/24, +10.1.164.0/24, +10.1.165.0/24, +10.1.166.0/24, +10.1.167.0/24, +10.1.168.0/24, +10.1.169.0/24, +10.1.170.0/24, +10.1.171.0/24, +10.1.172.0/24, +10.1.173.0/24, +10.1.174.0/24, +10.1.175.0/24, +10.1.176.0/24, +10.1.177.0/24, +10.1.178.0/24, +10.1.179.0/24, +10.1.180.0/24, +10.1.181.0/24, +10.1.182.0/24, +10.1.183.0/24, +10.1.184.0/24, +10.1.185.0/24, +10.1.186.0/24, +10.1.187.0/24, +10.1.188.0/24, +10.1.189.0/24, +10.1.190.0/24, +10.1.191.0/24, +10.1.192.0/24, +10.1.193.0/24, +10.1.194.0/24, +10.1.195.0/24, +10.1.196.0/24, +10.1.197.0/24, +10.1.198.0/24, +10.1.199.0/24, +10.1.200.0/24, +10.1.201.0/24, +10.1.202.0/24, +10.1.203.0/24, +10.1.204.0/24, +10.1.205.0/24, +10.1.206.0/24, +10.1.207.0/24, +10.1.208.0/24, +10.1.209.0/24, +10.1.210.0/24, +10.1.211.0/24, +10.1.212.0/24, +10.1.213.0/24, +10.1.214.0/24, +10.1.215.0/24, +10.1.216.0/24, +10.1.217.0/24, +10.1.218.0/24, +10.1.219.0/24, +10.1.220.0/24, +10.1.221.0/24, +10.1.222.0/24, +10.1.223.0/24, +10.1.224.0/24, +10.1.225.0/24, +10.1.226.0/24, +10.1.227.0/24, +10.1.228.0/24, +10.1.229.0/24, +10.1.230.0/24, +10.1.231.0/24, +10.1.232.0/24, +10.1.233.0/24, +10.1.234.0/24, +10.1.235.0/24, +10.1.236.0/24, +10.1.237.0/24, +10.1.238.0/24, +10.1.239.0/24, +10.1.240.0/24, +10.1.241.0/24, +10.1.242.0/24, +10.1.243.0/24, +10.1.244.0/24, +10.1.245.0/24, +10.1.246.0/24, +10.1.247.0/24, +10.1.248.0/24, +10.1.249.0/24', '{"format":1,"fields":[{"path":["access","restriction","enabled"],"old":false,"new":true},{"path":["access","restriction","sources"],"added":["10.0.0.0/24","10.0.1.0/24","10.0.2.0/24","10.0.3.0/24","10.0.4.0/24","10.0.5.0/24","10.0.6.0/24","10.0.7.0/24","10.0.8.0/24","10.0.9.0/24","10.0.10.0/24","10.0.11.0/24","10.0.12.0/24","10.0.13.0/24","10.0.14.0/24","10.0.15.0/24","10.0.16.0/24","10.0.17.0/24","10.0.18.0/24","10.0.19.0/24","10.0.20.0/24","10.0.21.0/24","10.0.22.0/24","10.0.23.0/24","10.0.24.0/24","10.0.25.0/24","10.0.26.0/24","10.0.27.0/24","10.0.28.0/24","10.0.29.0/24","10.0.30.0/24","10.0.31.0/24","10.0.32.0/24","10.0.33.0/24","10.0.34.0/24","10.0.35.0/24","10.0.36.0/24","10.0.37.0/24","10.0.38.0/24","10.0.39.0/24","10.0.40.0/24","10.0.41.0/24","10.0.42.0/24","10.0.43.0/24","10.0.44.0/24","10.0.45.0/24","10.0.46.0/24","10.0.47.0/24","10.0.48.0/24","10.0.49.0/24","10.0.50.0/24","10.0.51.0/24","10.0.52.0/24","10.0.53.0/24","10.0.54.0/24","10.0.55.0/24","10.0.56.0/24","10.0.57.0/24","10.0.58.0/24","10.0.59.0/24","10.0.60.0/24","10.0.61.0/24","10.0.62.0/24","10.0.63.0/24","10.0.64.0/24","10.0.65.0/24","10.0.66.0/24","10.0.67.0/24","10.0.68.0/24","10.0.69.0/24","10.0.70.0/24","10.0.71.0/24","10.0.72.0/24","10.0.73.0/24","10.0.74.0/24","10.0.75.0/24","10.0.76.0/24","10.0.77.0/24","10.0.78.0/24","10.0.79.0/24","10.0.80.0/24","10.0.81.0/24","10.0.82.0/24","10.0.83.0/24","10.0.84.0/24","10.0.85.0/24","10.0.86.0/24","10.0.87.0/24","10.0.88.0/24","10.0.89.0/24","10.0.90.0/24","10.0.91.0/24","10.0.92.0/24","10.0.93.0/24","10.0.94.0/24","10.0.95.0/24","10.0.96.0/24","10.0.97.0/24","10.0.98.0/24","10.0.99.0/24","10.0.100.0/24","10.0.101.0/24","10.0.102.0/24","10.0.103.0/24","10.0.104.0/24","10.0.105.0/24","10.0.106.0/24","10.0.107.0/24","10.0.108.0/24","10.0.109.0/24","10.0.110.0/24","10.0.111.0/24","10.0.112.0/24","10.0.113.0/24","10.0.114.0/24","10.0.115.0/24","10.0.116.0/24","10.0.117.0/24","10.0.118.0/24","10.0.119.0/24","10.0.120.0/24","10.0.121.0/24","10.0.122.0/24","10.0.123.0/24","10.0.124.0/24","10.0.125.0/24","10.0.126.0/24","10.0.127.0/24","10.0.128.0/24","10.0.129.0/24","10.0.130.0/24","10.0.131.0/24","10.0.132.0/24","10.0.133.0/24","10.0.134.0/24","10.0.135.0/24","10.0.136.0/24","10.0.137.0/24","10.0.138.0/24","10.0.139.0/24","10.0.140.0/24","10.0.141.0/24","10.0.142.0/24","10.0.143.0/24","10.0.144.0/24","10.0.145.0/24","10.0.146.0/24","10.0.147.0/24","10.0.148.0/24","10.0.149.0/24","10.0.150.0/24","10.0.151.0/24","10.0.152.0/24","10.0.153.0/24","10.0.154.0/24","10.0.155.0/24","10.0.156.0/24","10.0.157.0/24","10.0.158.0/24","10.0.159.0/24","10.0.160.0/24","10.0.161.0/24","10.0.162.0/24","10.0.163.0/24","10.0.164.0/24","10.0.165.0/24","10.0.166.0/24","10.0.167.0/24","10.0.168.0/24","10.0.169.0/24","10.0.170.0/24","10.0.171.0/24","10.0.172.0/24","10.0.173.0/24","10.0.174.0/24","10.0.175.0/24","10.0.176.0/24","10.0.177.0/24","10.0.178.0/24","10.0.179.0/24","10.0.180.0/24","10.0.181.0/24","10.0.182.0/24","10.0.183.0/24","10.0.184.0/24","10.0.185.0/24","10.0.186.0/24","10.0.187.0/24","10.0.188.0/24","10.0.189.0/24","10.0.190.0/24","10.0.191.0/24","10.0.192.0/24","10.0.193.0/24","10.0.194.0/24","10.0.195.0/24","10.0.196.0/24","10.0.197.0/24","10.0.198.0/24","10.0.199.0/24","10.0.200.0/24","10.0.201.0/24","10.0.202.0/24","10.0.203.0/24","10.0.204.0/24","10.0.205.0/24","10.0.206.0/24","10.0.207.0/24","10.0.208.0/24","10.0.209.0/24","10.0.210.0/24","10.0.211.0/24","10.0.212.0/24","10.0.213.0/24","10.0.214.0/24","10.0.215.0/24","10.0.216.0/24","10.0.217.0/24","10.0.218.0/24","10.0.219.0/24","10.0.220.0/24","10.0.221.0/24","10.0.222.0/24","10.0.223.0/24","10.0.224.0/24","10.0.225.0/24","10.0.226.0/24","10.0.227.0/24","10.0.228.0/24","10.0.229.0/24","10.0.230.0/24","10.0.231.0/24","10.0.232.0/24","10.0.233.0/24","10.0.234.0/24","10.0.235.0/24","10.0.236.0/24","10.0.237.0/24","10.0.238.0/24","10.0.239.0/24","10.0.240.0/24","10.0.241.0/24","10.0.242.0/24","10.0.243.0/24","10.0.244.0/24","10.0.245.0/24","10.0.246.0/24","10.0.247.0/24","10.0.248.0/24","10.0.249.0/24","10.1.0.0/24","10.1.1.0/24","10.1.2.0/24","10.1.3.0/24","10.1.4.0/24","10.1.5.0/24","10.1.6.0/24","10.1.7.0/24","10.1.8.0/24","10.1.9.0/24","10.1.10.0/24","10.1.11.0/24","10.1.12.0/24","10.1.13.0/24","10.1.14.0/24","10.1.15.0/24","10.1.16.0/24","10.1.17.0/24","10.1.18.0/24","10.1.19.0/24","10.1.20.0/24","10.1.21.0/24","10.1.22.0/24","10.1.23.0/24","10.1.24.0/24","10.1.25.0/24","10.1.26.0/24","10.1.27.0/24","10.1.28.0/24","10.1.29.0/24","10.1.30.0/24","10.1.31.0/24","10.1.32.0/24","10.1.33.0/24","10.1.34.0/24","10.1.35.0/24","10.1.36.0/24","10.1.37.0/24","10.1.38.0/24","10.1.39.0/24","10.1.40.0/24","10.1.41.0/24","10.1.42.0/24","10.1.43.0/24","10.1.44.0/24","10.1.45.0/24","10.1.46.0/24","10.1.47.0/24","10.1.48.0/24","10.1.49.0/24","10.1.50.0/24","10.1.51.0/24","10.1.52.0/24","10.1.53.0/24","10.1.54.0/24","10.1.55.0/24","10.1.56.0/24","10.1.57.0/24","10.1.58.0/24","10.1.59.0/24","10.1.60.0/24","10.1.61.0/24","10.1.62.0/24","10.1.63.0/24","10.1.64.0/24","10.1.65.0/24","10.1.66.0/24","10.1.67.0/24","10.1.68.0/24","10.1.69.0/24","10.1.70.0/24","10.1.71.0/24","10.1.72.0/24","10.1.73.0/24","10.1.74.0/24","10.1.75.0/24","10.1.76.0/24","10.1.77.0/24","10.1.78.0/24","10.1.79.0/24","10.1.80.0/24","10.1.81.0/24","10.1.82.0/24","10.1.83.0/24","10.1.84.0/24","10.1.85.0/24","10.1.86.0/24","10.1.87.0/24","10.1.88.0/24","10.1.89.0/24","10.1.90.0/24","10.1.91.0/24","10.1.92.0/24","10.1.93.0/24","10.1.94.0/24","10.1.95.0/24","10.1.96.0/24","10.1.97.0/24","10.1.98.0/24","10.1.99.0/24","10.1.100.0/24","10.1.101.0/24","10.1.102.0/24","10.1.103.0/24","10.1.104.0/24","10.1.105.0/24","10.1.106.0/24","10.1.107.0/24","10.1.108.0/24","10.1.109.0/24","10.1.110.0/24","10.1.111.0/24","10.1.112.0/24","10.1.113.0/24","10.1.114.0/24","10.1.115.0/24","10.1.116.0/24","10.1.117.0/24","10.1.118.0/24","10.1.119.0/24","10.1.120.0/24","10.1.121.0/24","10.1.122.0/24","10.1.123.0/24","10.1.124.0/24","10.1.125.0/24","10.1.126.0/24","10.1.127.0/24","10.1.128.0/24","10.1.129.0/24","10.1.130.0/24","10.1.131.0/24","10.1.132.0/24","10.1.133.0/24","10.1.134.0/24","10.1.135.0/24","10.1.136.0/24","10.1.137.0/24","10.1.138.0/24","10.1.139.0/24","10.1.140.0/24","10.1.141.0/24","10.1.142.0/24","10.1.143.0/24","10.1.144.0/24","10.1.145.0/24","10.1.146.0/24","10.1.147.0/24","10.1.148.0/24","10.1.149.0/24","10.1.150.0/24","10.1.151.0/24","10.1.152.0/24","10.1.153.0/24","10.1.154.0/24","10.1.155.0/24","10.1.156.0/24","10.1.157.0/24","10.1.158.0/24","10.1.159.0/24","10.1.160.0/24","10.1.161.0/24","10.1.162.0/24","10.1.163.0/24","10.1.164.0/24","10.1.165.0/24","10.1.166.0/24","10.1.167.0/24","10.1.168.0/24","10.1.169.0/24","10.1.170.0/24","10.1.171.0/24","10.1.172.0/24","10.1.173.0/24","10.1.174.0/24","10.1.175.0/24","10.1.176.0/24","10.1.177.0/24","10.1.178.0/24","10.1.179.0/24","10.1.180.0/24","10.1.181.0/24","10.1.182.0/24","10.1.183.0/24","10.1.184.0/24","10.1.185.0/24","10.1.186.0/24","10.1.187.0/24","10.1.188.0/24","10.1.189.0/24","10.1.190.0/24","10.1.191.0/24","10.1.192.0/24","10.1.193.0/24","10.1.194.0/24","10.1.195.0/24","10.1.196.0/24","10.1.197.0/24","10.1.198.0/24","10.1.199.0/24","10.1.200.0/24","10.1.201.0/24","10.1.202.0/24","10.1.203.0/24","10.1.204.0/24","10.1.205.0/24","10.1.206.0/24","10.1.207.0/24","10.1.208.0/24","10.1.209.0/24","10.1.210.0/24","10.1.211.0/24","10.1.212.0/24","10.1.213.0/24","10.1.214.0/24","10.1.215.0/24","10.1.216.0/24","10.1.217.0/24","10.1.218.0/24","10.1.219.0/24","10.1.220.0/24","10.1.221.0/24","10.1.222.0/24","10.1.223.0/24","10.1.224.0/24","10.1.225.0/24","10.1.226.0/24","10.1.227.0/24","10.1.228.0/24","10.1.229.0/24","10.1.230.0/24","10.1.231.0/24","10.1.232.0/24","10.1.233.0/24","10.1.234.0/24","10.1.235.0/24","10.1.236.0/24","10.1.237.0/24","10.1.238.0/24","10.1.239.0/24","10.1.240.0/24","10.1.241.0/24","10.1.242.0/24","10.1.243.0/24","10.1.244.0/24","10.1.245.0/24","10.1.246.0/24","10.1.247.0/24","10.1.248.0/24","10.1.249.0/24"],"removed":[],"moved":[],"order":[]}],"kind":"CLUSTER","key":"samplers","created":1799555028124}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (34, 247, NULL, '{"format":1,"fields":[{"path":["attributes","site"],"old":null,"new":"Hall 9"}],"kind":"TOKEN","key":"613ec50765b2638cde3e9923db116a43","created":1799555022191}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (36, 170, NULL, '{"format":1,"fields":[{"path":["balancing","fair_share"],"old":false,"new":true}],"kind":"CLUSTER","key":"pool","created":1799555025515}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (37, 341, NULL, '{"format":1,"fields":[{"path":["balancing","policy"],"old":"least_requests","new":"consistent_hash"},{"path":["balancing","hash_on"],"old":"source","new":"resource:service.name"}],"kind":"CLUSTER","key":"discovered","created":1799555026105}');

INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-1', NULL, 4, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-2', NULL, 5, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-3', NULL, 6, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-1', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-2', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-3', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('spare', NULL, 8, '');

INSERT INTO public.authority (name, certificate, sealed_key) VALUES ('estate', '-----BEGIN CERTIFICATE-----
MIIBuzCCAWGgAwIBAgIQAIcbeOS/PYDmrmDay5Qv8DAKBggqhkjOPQQDAjA8MTow
OAYDVQQDDDFVc2hlciBlc3RhdGUgMmM4MWJjNTAtMjhjNy00ZWIwLWJiNjQtZDlm
MGUyOGU0Mjk0MB4XDTI3MDExMDA0MTcyNVoXDTM3MDEwOTA0MjIyNVowPDE6MDgG
A1UEAwwxVXNoZXIgZXN0YXRlIDJjODFiYzUwLTI4YzctNGViMC1iYjY0LWQ5ZjBl
MjhlNDI5NDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABPsxUD9TIZEB7QPXIvGk
iey3xdDNVID6emYx9NiXt5/u3NaQqMRRONRyHL4hU4al05VS4R0TJOXOzcsOV/mf
/1yjRTBDMB0GA1UdDgQWBBQQeySKbqoDcYMoLEQh3UAb4DN2BzASBgNVHRMBAf8E
CDAGAQH/AgEAMA4GA1UdDwEB/wQEAwIBBjAKBggqhkjOPQQDAgNIADBFAiEAvcht
4u/apiGIUyqZiUxPEA37PeKHTzMGGFL9CTdCvBoCIA/e1Qg0XDlI1s5s15WET9xf
DOGbGMYFl0C7MK0wtgmp
-----END CERTIFICATE-----
', 'AeiZE+k6DisbEJV+KUijF+ewER/Bw7goV7b79TLtZOC7jLzyd4Q4tVwvOooNNqDdxjGDpmd1fCWNAiyHjMET7SJh4t/uyviyRwWAHQ+KUVTp2WpTz4Y8Oq5TccPYkiAx');
INSERT INTO public.authority (name, certificate, sealed_key) VALUES ('cluster-managed', '-----BEGIN CERTIFICATE-----
MIIBgjCCASmgAwIBAgIQAJKKI4F8Kj85jXzwB7cdRjAKBggqhkjOPQQDAjAgMR4w
HAYDVQQDDBVVc2hlciBjbHVzdGVyIG1hbmFnZWQwHhcNMjcwMTEwMDQxODE0WhcN
MzcwMTA5MDQyMzE0WjAgMR4wHAYDVQQDDBVVc2hlciBjbHVzdGVyIG1hbmFnZWQw
WTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAS/hiVwxM4YkCXQujkNjl//uLlxKqyg
Nkqo5m1AEA5Lp/wYLpk+a4r1zggRwVPac2CkTtXswYl14lySFupZB6rDo0UwQzAd
BgNVHQ4EFgQUaixEj2RrG2jvKugIDmfj9KtDIwQwEgYDVR0TAQH/BAgwBgEB/wIB
ADAOBgNVHQ8BAf8EBAMCAQYwCgYIKoZIzj0EAwIDRwAwRAIgV21l0Mgat/hOTcFr
xBbjPiQfoUapzORCzy4QFtp3DuYCICdZcXqwW2LL4gGuqm6XTL77QlDFTLFr/NCe
c3l8X1zy
-----END CERTIFICATE-----
', 'AXUos3r+NlFmkpQDqhDvXW4BjkwVOcjt4cGg2vCF2JdTidG5EOwHzdYvitwCD52hlKdvwuQe/4fFdKFbgn+k+PPHi4NhWyppP++QsrK5M5OxSFHLO/GAC98awiddr64z');

INSERT INTO public.closure (token, gateway, connections) VALUES ('7d692091bbd1f3923adfba6f3ba9e7fe', 'edge d4e97a60', 0);
INSERT INTO public.closure (token, gateway, connections) VALUES ('3f77c3d330954ce33781301c71a43506', 'edge d4e97a60', 0);

INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('managed', 'MANAGED', 8081, 1, 0, 1, '', '', '', 1, '["127.0.0.1","192.0.2.10-192.0.2.20","2001:db8::/32"]', 1, '{"configuration":1,"balancing":{"policy":"round_robin"},"health":{"check":"http","service":"http","path":"/health","interval":"500ms","timeout":"5s","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":10,"minimum_per_second":10}}', 1, 1799554994146, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('self-managed', 'SELF_MANAGED', 8081, 1, 0, 1, '-----BEGIN CERTIFICATE-----
MIIBhzCCASygAwIBAgIUFSn9PqvPokSlB692iVy107+DUMwwCgYIKoZIzj0EAwIw
DzENMAsGA1UEAwwEbWVzaDAgFw0yNzAxMTAwNDIzMTRaGA8yMTI2MTIxNzA0MjMx
NFowDzENMAsGA1UEAwwEbWVzaDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABIOB
7P7K4Ohvy8cdRHVSoD+FNX512Hv7YiKFBNArZ1cN4hjbKv75KCnH3HCZbE+BlWde
dklkNm+4BASQoTY91mGjZDBiMB0GA1UdDgQWBBQk6XYOr/nIaSrV1By8xV0uz9nF
hDAfBgNVHSMEGDAWgBQk6XYOr/nIaSrV1By8xV0uz9nFhDAPBgNVHRMBAf8EBTAD
AQH/MA8GA1UdEQQIMAaHBH8AAAEwCgYIKoZIzj0EAwIDSQAwRgIhAKrOiOAOR4lk
3F1YxNjRQBGpwV/H7d3S8cg8AsPvHE80AiEAq5+ZWTwW4ewEPQJZVq4xAOwlhvDK
n6grUcs8UXUNheg=
-----END CERTIFICATE-----
', '', 'Aauox/X++Hw6ihhWW+mC/CZQWYFEuimkKbv1gX23wxBgi0aPwv7Gn/s8btXy/X7mOFPVQ89ensf4GVcVOIlmBL0Pzy6QHXU58XBxRxR2hBYe4C2hX5uDCps4Cyra2IqsXMTzLqB1YeEyq6UKmSHjdvshs4lNRsj0zHybS2IdnrMmA0POf2o1jaaqP4j5h53hxbM7CFxcuV7LdV45jtyMqWQzynfN5KMpW2oUlKr7Y+ygb+Uam6+7v9rFP9FrMOHWjk4v9gReOMvBKPhWGU08v8gqDSOJfAUqhEzDN/s8qvwLGmIIwyXj+RPHV1e/VGoFdLLYTT2V1o9mXBQV+2TNTY+cELVM07T/BSlnO0QF', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"least_requests"},"health":{"check":"tcp","service":"http","path":"/health","interval":"2s","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"update":{"mode":"auto","method":"schedule","version":"1.0.0","cron":"0 2 * * SUN-THU","interval":"30s","drain_timeout":"1m","health_timeout":"5m","soak":"1m"}}', 1, 1799554994989, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('samplers', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 1, '["10.0.0.0/24","10.0.1.0/24","10.0.2.0/24","10.0.3.0/24","10.0.4.0/24","10.0.5.0/24","10.0.6.0/24","10.0.7.0/24","10.0.8.0/24","10.0.9.0/24","10.0.10.0/24","10.0.11.0/24","10.0.12.0/24","10.0.13.0/24","10.0.14.0/24","10.0.15.0/24","10.0.16.0/24","10.0.17.0/24","10.0.18.0/24","10.0.19.0/24","10.0.20.0/24","10.0.21.0/24","10.0.22.0/24","10.0.23.0/24","10.0.24.0/24","10.0.25.0/24","10.0.26.0/24","10.0.27.0/24","10.0.28.0/24","10.0.29.0/24","10.0.30.0/24","10.0.31.0/24","10.0.32.0/24","10.0.33.0/24","10.0.34.0/24","10.0.35.0/24","10.0.36.0/24","10.0.37.0/24","10.0.38.0/24","10.0.39.0/24","10.0.40.0/24","10.0.41.0/24","10.0.42.0/24","10.0.43.0/24","10.0.44.0/24","10.0.45.0/24","10.0.46.0/24","10.0.47.0/24","10.0.48.0/24","10.0.49.0/24","10.0.50.0/24","10.0.51.0/24","10.0.52.0/24","10.0.53.0/24","10.0.54.0/24","10.0.55.0/24","10.0.56.0/24","10.0.57.0/24","10.0.58.0/24","10.0.59.0/24","10.0.60.0/24","10.0.61.0/24","10.0.62.0/24","10.0.63.0/24","10.0.64.0/24","10.0.65.0/24","10.0.66.0/24","10.0.67.0/24","10.0.68.0/24","10.0.69.0/24","10.0.70.0/24","10.0.71.0/24","10.0.72.0/24","10.0.73.0/24","10.0.74.0/24","10.0.75.0/24","10.0.76.0/24","10.0.77.0/24","10.0.78.0/24","10.0.79.0/24","10.0.80.0/24","10.0.81.0/24","10.0.82.0/24","10.0.83.0/24","10.0.84.0/24","10.0.85.0/24","10.0.86.0/24","10.0.87.0/24","10.0.88.0/24","10.0.89.0/24","10.0.90.0/24","10.0.91.0/24","10.0.92.0/24","10.0.93.0/24","10.0.94.0/24","10.0.95.0/24","10.0.96.0/24","10.0.97.0/24","10.0.98.0/24","10.0.99.0/24","10.0.100.0/24","10.0.101.0/24","10.0.102.0/24","10.0.103.0/24","10.0.104.0/24","10.0.105.0/24","10.0.106.0/24","10.0.107.0/24","10.0.108.0/24","10.0.109.0/24","10.0.110.0/24","10.0.111.0/24","10.0.112.0/24","10.0.113.0/24","10.0.114.0/24","10.0.115.0/24","10.0.116.0/24","10.0.117.0/24","10.0.118.0/24","10.0.119.0/24","10.0.120.0/24","10.0.121.0/24","10.0.122.0/24","10.0.123.0/24","10.0.124.0/24","10.0.125.0/24","10.0.126.0/24","10.0.127.0/24","10.0.128.0/24","10.0.129.0/24","10.0.130.0/24","10.0.131.0/24","10.0.132.0/24","10.0.133.0/24","10.0.134.0/24","10.0.135.0/24","10.0.136.0/24","10.0.137.0/24","10.0.138.0/24","10.0.139.0/24","10.0.140.0/24","10.0.141.0/24","10.0.142.0/24","10.0.143.0/24","10.0.144.0/24","10.0.145.0/24","10.0.146.0/24","10.0.147.0/24","10.0.148.0/24","10.0.149.0/24","10.0.150.0/24","10.0.151.0/24","10.0.152.0/24","10.0.153.0/24","10.0.154.0/24","10.0.155.0/24","10.0.156.0/24","10.0.157.0/24","10.0.158.0/24","10.0.159.0/24","10.0.160.0/24","10.0.161.0/24","10.0.162.0/24","10.0.163.0/24","10.0.164.0/24","10.0.165.0/24","10.0.166.0/24","10.0.167.0/24","10.0.168.0/24","10.0.169.0/24","10.0.170.0/24","10.0.171.0/24","10.0.172.0/24","10.0.173.0/24","10.0.174.0/24","10.0.175.0/24","10.0.176.0/24","10.0.177.0/24","10.0.178.0/24","10.0.179.0/24","10.0.180.0/24","10.0.181.0/24","10.0.182.0/24","10.0.183.0/24","10.0.184.0/24","10.0.185.0/24","10.0.186.0/24","10.0.187.0/24","10.0.188.0/24","10.0.189.0/24","10.0.190.0/24","10.0.191.0/24","10.0.192.0/24","10.0.193.0/24","10.0.194.0/24","10.0.195.0/24","10.0.196.0/24","10.0.197.0/24","10.0.198.0/24","10.0.199.0/24","10.0.200.0/24","10.0.201.0/24","10.0.202.0/24","10.0.203.0/24","10.0.204.0/24","10.0.205.0/24","10.0.206.0/24","10.0.207.0/24","10.0.208.0/24","10.0.209.0/24","10.0.210.0/24","10.0.211.0/24","10.0.212.0/24","10.0.213.0/24","10.0.214.0/24","10.0.215.0/24","10.0.216.0/24","10.0.217.0/24","10.0.218.0/24","10.0.219.0/24","10.0.220.0/24","10.0.221.0/24","10.0.222.0/24","10.0.223.0/24","10.0.224.0/24","10.0.225.0/24","10.0.226.0/24","10.0.227.0/24","10.0.228.0/24","10.0.229.0/24","10.0.230.0/24","10.0.231.0/24","10.0.232.0/24","10.0.233.0/24","10.0.234.0/24","10.0.235.0/24","10.0.236.0/24","10.0.237.0/24","10.0.238.0/24","10.0.239.0/24","10.0.240.0/24","10.0.241.0/24","10.0.242.0/24","10.0.243.0/24","10.0.244.0/24","10.0.245.0/24","10.0.246.0/24","10.0.247.0/24","10.0.248.0/24","10.0.249.0/24","10.1.0.0/24","10.1.1.0/24","10.1.2.0/24","10.1.3.0/24","10.1.4.0/24","10.1.5.0/24","10.1.6.0/24","10.1.7.0/24","10.1.8.0/24","10.1.9.0/24","10.1.10.0/24","10.1.11.0/24","10.1.12.0/24","10.1.13.0/24","10.1.14.0/24","10.1.15.0/24","10.1.16.0/24","10.1.17.0/24","10.1.18.0/24","10.1.19.0/24","10.1.20.0/24","10.1.21.0/24","10.1.22.0/24","10.1.23.0/24","10.1.24.0/24","10.1.25.0/24","10.1.26.0/24","10.1.27.0/24","10.1.28.0/24","10.1.29.0/24","10.1.30.0/24","10.1.31.0/24","10.1.32.0/24","10.1.33.0/24","10.1.34.0/24","10.1.35.0/24","10.1.36.0/24","10.1.37.0/24","10.1.38.0/24","10.1.39.0/24","10.1.40.0/24","10.1.41.0/24","10.1.42.0/24","10.1.43.0/24","10.1.44.0/24","10.1.45.0/24","10.1.46.0/24","10.1.47.0/24","10.1.48.0/24","10.1.49.0/24","10.1.50.0/24","10.1.51.0/24","10.1.52.0/24","10.1.53.0/24","10.1.54.0/24","10.1.55.0/24","10.1.56.0/24","10.1.57.0/24","10.1.58.0/24","10.1.59.0/24","10.1.60.0/24","10.1.61.0/24","10.1.62.0/24","10.1.63.0/24","10.1.64.0/24","10.1.65.0/24","10.1.66.0/24","10.1.67.0/24","10.1.68.0/24","10.1.69.0/24","10.1.70.0/24","10.1.71.0/24","10.1.72.0/24","10.1.73.0/24","10.1.74.0/24","10.1.75.0/24","10.1.76.0/24","10.1.77.0/24","10.1.78.0/24","10.1.79.0/24","10.1.80.0/24","10.1.81.0/24","10.1.82.0/24","10.1.83.0/24","10.1.84.0/24","10.1.85.0/24","10.1.86.0/24","10.1.87.0/24","10.1.88.0/24","10.1.89.0/24","10.1.90.0/24","10.1.91.0/24","10.1.92.0/24","10.1.93.0/24","10.1.94.0/24","10.1.95.0/24","10.1.96.0/24","10.1.97.0/24","10.1.98.0/24","10.1.99.0/24","10.1.100.0/24","10.1.101.0/24","10.1.102.0/24","10.1.103.0/24","10.1.104.0/24","10.1.105.0/24","10.1.106.0/24","10.1.107.0/24","10.1.108.0/24","10.1.109.0/24","10.1.110.0/24","10.1.111.0/24","10.1.112.0/24","10.1.113.0/24","10.1.114.0/24","10.1.115.0/24","10.1.116.0/24","10.1.117.0/24","10.1.118.0/24","10.1.119.0/24","10.1.120.0/24","10.1.121.0/24","10.1.122.0/24","10.1.123.0/24","10.1.124.0/24","10.1.125.0/24","10.1.126.0/24","10.1.127.0/24","10.1.128.0/24","10.1.129.0/24","10.1.130.0/24","10.1.131.0/24","10.1.132.0/24","10.1.133.0/24","10.1.134.0/24","10.1.135.0/24","10.1.136.0/24","10.1.137.0/24","10.1.138.0/24","10.1.139.0/24","10.1.140.0/24","10.1.141.0/24","10.1.142.0/24","10.1.143.0/24","10.1.144.0/24","10.1.145.0/24","10.1.146.0/24","10.1.147.0/24","10.1.148.0/24","10.1.149.0/24","10.1.150.0/24","10.1.151.0/24","10.1.152.0/24","10.1.153.0/24","10.1.154.0/24","10.1.155.0/24","10.1.156.0/24","10.1.157.0/24","10.1.158.0/24","10.1.159.0/24","10.1.160.0/24","10.1.161.0/24","10.1.162.0/24","10.1.163.0/24","10.1.164.0/24","10.1.165.0/24","10.1.166.0/24","10.1.167.0/24","10.1.168.0/24","10.1.169.0/24","10.1.170.0/24","10.1.171.0/24","10.1.172.0/24","10.1.173.0/24","10.1.174.0/24","10.1.175.0/24","10.1.176.0/24","10.1.177.0/24","10.1.178.0/24","10.1.179.0/24","10.1.180.0/24","10.1.181.0/24","10.1.182.0/24","10.1.183.0/24","10.1.184.0/24","10.1.185.0/24","10.1.186.0/24","10.1.187.0/24","10.1.188.0/24","10.1.189.0/24","10.1.190.0/24","10.1.191.0/24","10.1.192.0/24","10.1.193.0/24","10.1.194.0/24","10.1.195.0/24","10.1.196.0/24","10.1.197.0/24","10.1.198.0/24","10.1.199.0/24","10.1.200.0/24","10.1.201.0/24","10.1.202.0/24","10.1.203.0/24","10.1.204.0/24","10.1.205.0/24","10.1.206.0/24","10.1.207.0/24","10.1.208.0/24","10.1.209.0/24","10.1.210.0/24","10.1.211.0/24","10.1.212.0/24","10.1.213.0/24","10.1.214.0/24","10.1.215.0/24","10.1.216.0/24","10.1.217.0/24","10.1.218.0/24","10.1.219.0/24","10.1.220.0/24","10.1.221.0/24","10.1.222.0/24","10.1.223.0/24","10.1.224.0/24","10.1.225.0/24","10.1.226.0/24","10.1.227.0/24","10.1.228.0/24","10.1.229.0/24","10.1.230.0/24","10.1.231.0/24","10.1.232.0/24","10.1.233.0/24","10.1.234.0/24","10.1.235.0/24","10.1.236.0/24","10.1.237.0/24","10.1.238.0/24","10.1.239.0/24","10.1.240.0/24","10.1.241.0/24","10.1.242.0/24","10.1.243.0/24","10.1.244.0/24","10.1.245.0/24","10.1.246.0/24","10.1.247.0/24","10.1.248.0/24","10.1.249.0/24"]', 0, '{"configuration":1,"balancing":{"policy":"consistent_hash","hash_on":"trace_id","drain_linger":"20s"},"health":{"check":"none","service":"http","path":"/health","interval":"500ms","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"services":{"http":{"protocol":"auto","tls":{"enabled":false},"path_prefix":"/otlp","host":"director","traces":{"export_size":"8MiB","part_size":"1MiB","gzip":true}}},"pool":true}', 2, 1799555028124, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('pool', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 1, '["::-::fffe:ffff:ffff","0.0.0.0-127.0.0.2","127.0.0.4-198.51.100.9","198.51.100.21-255.255.255.255","::1:0:0:0-2001:db8:bac:ffff:ffff:ffff:ffff:ffff","2001:db8:bae::-ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff"]', 1, '{"configuration":1,"balancing":{"policy":"least_requests","panic_threshold":40,"fair_share":true,"rebalance":{"automatic":true,"percent_per_second":2,"delay":"10s","grace":"30s","close_tcp":true}},"health":{"check":"tcp","service":"http","path":"/health","interval":"500ms","timeout":"400ms","silence_timeout":"20s","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"services":{"http":{"protocol":"auto","tls":{"enabled":false},"headers":{"set":{"Authorization":{"secret":"AbAPWbXBIL2woOnuacRH6Hsfenu5HBGOyScaiHMi+8FriNC9o3NHvHTwUZx/qLaTQcnS4X3R0q0uanqrskSQAARj6Q=="},"X-Licence":{"secret":"AdYUqSam8niJvmpdz/jEZapry93nJIOJeo9mFuyIqcnxy8QuuGwX5w2cbRJ9GBtSLs02Aed7pQVbx9DfrQ=="},"X-Region":"eu-west","X-Scope-OrgID":{"token_attribute":"tenant"}},"remove":["Cookie"],"health_checks":false},"compression":"gzip"}},"issuers":[{"name":"pods","issuer":"kubernetes","audience":"usher","subjects":["sa:acme:*","sa:shop:agent"],"attributes":{"site":"Hall 7","tenant":{"claim":"/kubernetes.io/namespace"}},"bytes_per_second":"5MiB","keys_url":"http://127.77.0.1:901/keys"},{"name":"provider","issuer":"https://127.77.0.1:901/realm","audience":"telemetry","subjects":["*"],"attributes":{"tenant":"partners"},"bytes_per_second":"unlimited","ca":"-----BEGIN CERTIFICATE-----\nMIIBjDCCATKgAwIBAgIUaBqfUPGkql35iGfXhQ6aJCuR5M0wCgYIKoZIzj0EAwIw\nEjEQMA4GA1UEAwwHY29udHJvbDAgFw0yNzAxMTAwNDIyMTNaGA8yMTI2MTIxNzA0\nMjIxM1owEjEQMA4GA1UEAwwHY29udHJvbDBZMBMGByqGSM49AgEGCCqGSM49AwEH\nA0IABEmZQadDEL20cs9lubyl6iGz3DoYVJgJm8wN8HPNiZJ26RJ5X0YcwSH+bAyL\ncDuLnF5Fr2S0rGLW94KCdGInDC6jZDBiMB0GA1UdDgQWBBQhcsD0xxcCjWI+1BvL\nJyBDB9Iv3zAfBgNVHSMEGDAWgBQhcsD0xxcCjWI+1BvLJyBDB9Iv3zAPBgNVHRMB\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBH8AAAEwCgYIKoZIzj0EAwIDSAAwRQIhANgK\ngUmTKCwQTUVj6lWxhs3ekwTRCvRBrNj86wjV1NucAiAWwmaMMjWvRV18Q2GhLQXb\nGyXYyOFRnr4jpSQuPGDZSw==\n-----END CERTIFICATE-----\n","proxy":"http://0171a3e09ffdfc7b696468e9160135e416964f9a6dc9ed2232db2054633a0447b2cc99a4de614e6a05d4073b05bf3944b600a6a396af2ab63c49bf4c71a2baeecb1aba5e32c40fea98c5df59ad0dfccd133b619aea7cd1@127.77.0.3:908"},{"name":"clients","issuer":"cognito","audience":"agents","audience_claim":"client_id","subjects":["collector"],"subject_claim":"azp","attributes":{"tenant":"acme"},"bytes_per_second":"unlimited","keys_url":"http://127.77.0.1:901/keys"}],"access":{"restriction":{"enabled":false,"sources":[]},"deny":["127.0.0.3","198.51.100.10-198.51.100.20","2001:db8:bad::/48"]},"pool":true}', 3, 1799555025515, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('discovered', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"consistent_hash","hash_on":"resource:service.name"},"health":{"check":"tcp","service":"http","port":907,"path":"/health","interval":"500ms","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"discover":{"dns":"collectors.test","services":{"http":901},"refresh":"30s","slow_start":"10s","resolvers":["127.0.0.1:953"]},"pool":true}', 2, 1799555026105, '', NULL);

INSERT INTO public.cluster_override (cluster, enabled, revision) VALUES ('disabled', 0, 2);

INSERT INTO public.cluster_update (cluster, state) VALUES ('self-managed', '{"settings":"{mode=auto, method=schedule, version=1.0.0, cron=0 2 * * SUN-THU, interval=30s, time_zone=UTC, drain_timeout=1m, health_timeout=5m, soak=1m, canary=0, allow_version_skip=false}","version":"1.0.0","since":1799554996489,"by_gateway":{"edge":"{mode=auto, method=schedule, version=1.0.0, cron=0 2 * * SUN-THU, interval=30s, time_zone=UTC, drain_timeout=1m, health_timeout=5m, soak=1m, canary=0, allow_version_skip=false}"},"replaced":[""],"reached":false,"suspended_because":"","queued":null,"holder":"","epoch":0,"term":0,"expires":0,"reach":0}');
INSERT INTO public.cluster_update (cluster, state) VALUES ('managed', '{"settings":"","version":"","since":0,"by_gateway":{},"replaced":[],"reached":false,"suspended_because":"1.1.0 was started by hand","queued":null,"holder":"","epoch":1,"term":1799555009211,"expires":0,"reach":0}');

INSERT INTO public.counter (kind, value) VALUES ('store', 263180151342016);
INSERT INTO public.counter (kind, value) VALUES ('rollouts', 15);
INSERT INTO public.counter (kind, value) VALUES ('closures', 2);
INSERT INTO public.counter (kind, value) VALUES ('assignments', 9);
INSERT INTO public.counter (kind, value) VALUES ('directors', 20);
INSERT INTO public.counter (kind, value) VALUES ('tokens', 8);
INSERT INTO public.counter (kind, value) VALUES ('devices', 3);
INSERT INTO public.counter (kind, value) VALUES ('activity', 37);
INSERT INTO public.counter (kind, value) VALUES ('clusters', 18);

INSERT INTO public.device (name, type, director, cluster, revision, created, address) VALUES ('switch', 'Schalter für Büro 7', 'spare', NULL, 1, 1799555024560, NULL);
INSERT INTO public.device (name, type, director, cluster, revision, created, address) VALUES ('firewall', 'router', NULL, 'managed', 2, 1799555024419, NULL);

INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-1', 'MANAGED', '127.77.0.1', 911, '{"http":901}', 1, NULL, 0, 1, 1799554958283, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-2', 'MANAGED', '127.77.0.1', 913, '{"http":901}', 1, NULL, 0, 1, 1799554958895, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-3', 'MANAGED', '127.77.0.1', 915, '{"http":901}', 1, NULL, 0, 1, 1799554959326, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-1', 'SELF_MANAGED', '127.77.0.1', 917, '{"http":901}', 1, NULL, 0, 1, 1799554959689, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-2', 'SELF_MANAGED', '127.77.0.1', 919, '{"http":901}', 1, NULL, 0, 1, 1799554960272, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-3', 'SELF_MANAGED', '127.77.0.1', 921, '{"http":901}', 1, NULL, 0, 1, 1799554961158, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('spare', 'MANAGED', '', 0, '{}', 0, NULL, 0, 2, 1799555023350, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('p-1', 'SELF_MANAGED', '127.77.0.1', 0, '{"http":901}', 1, NULL, 0, 1, 1799555025515, '{"description":"Rack 7","pool":true}');
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('t-1', 'SELF_MANAGED', '127.77.0.1', 0, '{"http":901}', 1, NULL, 0, 1, 1799555028124, '{"pool":true}');

INSERT INTO public.drain (director, user_name, deadline, forced, created) VALUES ('m-1', 'ci@example.com', 1799555025713, 0, 1799555024714);

INSERT INTO public.drain_command (director, given, process, activity) VALUES ('m-1', 1799555024714, 'a06450cf-f9a8-4432-8882-8c04ba16c499', 26);

INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-1', 'sha256:13e91c8c89c42e02566a8c68ccf73bdd6bd5e238ccb7ea80a4a91a0c60b7f097', 1799554986820, 'sha256:14eebd34b9fce7d66005364fda7b521dc5dfb18ec7f1df1556206c1bf9fef7d0');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-2', 'sha256:65d8ac557bfbbf87543e547cb87412cf531005fd869b6480229a9e251724368a', 1799554989264, 'sha256:23be2e4843da116afe3a5a1c0f63b90d2d90df472fe0689994d6732435e470ef');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-3', 'sha256:0dd3c0c6e833acb13a96e83489eacdcb9f4c84bcdead04dc2aaf1b9acb4b097b', 1799554989349, 'sha256:7a90fa391cc6d55cc802a0010ba87fb70ea8fa79ec7f8710c485bb439f0f5618');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-1', 'sha256:ff1a39a673284bdac226415afaeda44423f18692b61aec5fe2d1d808060791ee', 1799554989408, 'sha256:9d6bfb442b8c98a3050aa9b5deb4ba549f011210699ef8803291b2ec6ff39423');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-3', 'sha256:e7a949ea7c5d0a5ee314bc55e110cd007939cd253d01f789918e3646f23491df', 1799554989461, 'sha256:e5f845340ddb9a97a5367efc7ffbeae404cacfff63d9e581ca35bd7c893cf473');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-2', 'sha256:336b1ec0708cff9b8bd0a19aacbbb99658321e6f09beddc5e9e3063df30f723f', 1799554989498, 'sha256:6096df4058a34c6a12886406aeceacf539a60b120fede64426c8ceb6e9034b3c');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('spare', 'sha256:7bb9dc123d93fa1ecb0dc045831377fa8273fb7b74aa596d55f4bb52dc45631f', 0, 'nobody');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('deleted', NULL, 1, 'nobody');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('p-1', NULL, 0, 'nobody');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('t-1', NULL, 0, 'nobody');

INSERT INTO public.estate (id, name, epoch) VALUES (1, '2c81bc50-28c7-4eb0-bb64-d9f0e28e4294', 1);

INSERT INTO public.first_user (id, password_hash) VALUES (1, '$argon2id$v=19$m=7168,t=5,p=1$p3O5sr5sIyRXqRzNMYKQ3Q$msq4sZUKwlsA9mgzOw1TWrlHfvXZJ7fqvfro3E9jKVk');

INSERT INTO public.gateway (name, seen, carried, address, settings_level) VALUES ('edge a8671180', 1799554949008, '', '127.0.0.1:8482', 9);
INSERT INTO public.gateway (name, seen, carried, address, settings_level) VALUES ('edge d4e97a60', 1799555052801, '', '127.0.0.1:8482', 9);

INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('directors', 'edge a8671180', 1799554946526, '{"sequence":0,"replaced":false,"drains":{},"loads":{},"figures":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('lockout answers', 'edge a8671180', 1799554946737, '{}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('verdict', 'edge a8671180', 1799554949088, '{"stopped":true,"findings":[],"listeners":[]}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('senders', 'edge a8671180', 1799554949089, '{"top":[],"silent":[],"silent_counts":{},"tenants":[]}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('map', 'edge a8671180', 1799554949090, '{"listeners":[{"name":"agents","senders":0,"serves_devices":false,"load":0.0,"links":[],"idle_routes":["declared","disabled","pool","managed"],"branches":[]}],"down_directors":["d-1","d-2","d-3","x-1","x-2","x-3"]}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('15m', 'edge a8671180', 1799554949095, '{"end":0,"listeners":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('1d', 'edge a8671180', 1799554949096, '{"end":0,"listeners":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('senders', 'edge d4e97a60', 1799555054215, '{"top":[],"silent":[],"silent_counts":{},"tenants":[]}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('map', 'edge d4e97a60', 1799555054215, '{"listeners":[{"name":"agents","senders":0,"serves_devices":false,"load":0.22,"links":[{"kind":"route","cluster":"managed","per_second":{"bytes":0.0,"requests":0.0,"messages":0.0,"connections":0.0},"delivered":{"bytes":0.0,"requests":0.0,"messages":0.0,"connections":0.0},"load":0.08,"stands_in_for":null},{"kind":"route","cluster":"disabled","per_second":{"bytes":0.0,"requests":0.0,"messages":0.0,"connections":0.0},"delivered":{"bytes":0.0,"requests":0.0,"messages":0.0,"connections":0.0},"load":0.13,"stands_in_for":null}],"idle_routes":["declared","pool"],"branches":[{"kind":"refused","cluster":"managed","unit":"requests","per_second":0.0,"amount":4,"bytes":0,"senders":{"127.0.0.1":4}},{"kind":"refused","cluster":"disabled","unit":"requests","per_second":0.0,"amount":8,"bytes":0,"senders":{"127.0.0.1":8}}]}],"down_directors":[]}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('day-32', 'edge d4e97a60', 1799555054216, '{"step":3749072,"traffic":"c:managed 1 0 15872 15872 1 0 0\n"}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('reach', 'edge d4e97a60', 1799555019814, '127.77.0.1:901');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('lockout answers', 'edge d4e97a60', 1799555014926, '{}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('15m', 'edge d4e97a60', 1799555054217, '{"end":0,"listeners":{"agents":{"179955502":[0.713,0.0,0.713,0.0,0.0,0.0,0.0,0.0,0.0,0.0,0.0,0.0],"179955503":[10.136,0.0,0.287,0.0,0.0,0.0,0.0,0.0,9.849,0.0,0.0,0.0],"179955504":[2.151,0.0,0.0,0.0,0.0,0.0,0.0,0.0,2.151,0.0,0.0,0.0]}}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('soak managed', 'edge d4e97a60', 1799555021244, '{"step":"","traffic":{"requests":0,"errors":0,"other_requests":0,"other_errors":0,"ejected":false,"services":{}},"healthy":false,"failing_ms":0,"ports":{},"closed_ms":0,"repeats_soak":false,"early":false}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('1d', 'edge d4e97a60', 1799555054217, '{"end":0,"listeners":{"agents":{"2999258":[13.0,0.0,1.0,0.0,0.0,0.0,0.0,0.0,12.0,0.0,0.0,0.0]}}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('sidecars', 'edge 44e9bd83', 1799555024641, '5749791339820
m-3 c485bb439f0f5618 3791811da34c6c51 127.0.0.1 127.0.0.1
m-1 56206c1bf9fef7d0 19d56dd7bc94c4c2 127.0.0.1 127.0.0.1
s-1 3291b2ec6ff39423 448d6a55fa31544a 127.0.0.1 127.0.0.1
s-2 26c8ceb6e9034b3c 3679a4ba33cb486 127.0.0.1 127.0.0.1
m-2 94d6732435e470ef 4c903dbc1e6955b8 127.0.0.1 127.0.0.1
s-3 ca35bd7c893cf473 21b1c4c9727f3720 127.0.0.1 127.0.0.1
');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('verdict', 'edge d4e97a60', 1799555054213, '{"stopped":true,"findings":[],"listeners":[]}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('directors', 'edge d4e97a60', 1799555053801, '{"sequence":30,"replaced":false,"drains":{"m-1":1799555025713},"loads":{"m-1":{"in_flight":0,"incomplete":false},"m-2":{"in_flight":0,"incomplete":false},"m-3":{"in_flight":0,"incomplete":false}},"figures":{"m-1":{"eligible":false,"health":"healthy","reason":"answered 127.77.0.1:901","requests":0,"failures":0,"faults":0,"answers":{"http":{"requests":0,"unanswered":0,"waiting":0,"faults":0,"refusals":0}},"messages":0,"carriers":0},"m-2":{"eligible":true,"health":"healthy","reason":"answered 127.77.0.1:901","requests":1,"failures":0,"faults":0,"answers":{"http":{"requests":1,"unanswered":0,"waiting":0,"faults":0,"refusals":0}},"messages":0,"carriers":0},"m-3":{"eligible":true,"health":"healthy","reason":"answered 127.77.0.1:901","requests":0,"failures":0,"faults":0,"answers":{"http":{"requests":0,"unanswered":0,"waiting":0,"faults":0,"refusals":0}},"messages":0,"carriers":0}}}');

INSERT INTO public.gateway_report (gateway, written, report) VALUES ('edge a8671180', 1799554948972, '{"version":"0.7.0-SNAPSHOT","started_at":"2027-01-10T04:22:27.518Z","failed_checks":["listeners_bound","not_shutting_down"],"reload_problem":null,"listeners":[{"name":"agents","protocol":"http","address":"127.0.0.1:8080","routes":[{"match":["path_prefix: /declared"],"target":{"cluster":"declared","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /disabled"],"target":{"cluster":"disabled","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /pool"],"target":{"cluster":"pool","service":"http","cluster_exists":false},"fallback":null,"copy_to":null,"token_waived":false},{"match":[],"target":{"cluster":"managed","service":"http","cluster_exists":false},"fallback":null,"copy_to":null,"token_waived":false}],"route_count":4,"written_routes":[{"cluster":"declared","cluster_of":null,"service":"http","host":null,"example_path":"/declared/v1/logs","conditions":[],"token":"as_cluster"},{"cluster":"disabled","cluster_of":null,"service":"http","host":null,"example_path":"/disabled/v1/logs","conditions":[],"token":"as_cluster"},{"cluster":"pool","cluster_of":null,"service":"http","host":null,"example_path":"/pool/v1/logs","conditions":[],"token":"as_cluster"},{"cluster":"managed","cluster_of":null,"service":"http","host":null,"example_path":"/v1/logs","conditions":[],"token":"as_cluster"}],"certificates":[],"connections":0,"requests":0,"messages":null,"ledger":null,"copies":[],"refusals":{}}],"spools":[],"verdict":{"state":"directors_out","severity":"warning","text":"3 of 3 Directors of declared are out: no new deliveries"}}');
INSERT INTO public.gateway_report (gateway, written, report) VALUES ('edge d4e97a60', 1799555049808, '{"version":"0.7.0-SNAPSHOT","started_at":"2027-01-10T04:22:36.139Z","failed_checks":[],"reload_problem":null,"listeners":[{"name":"agents","protocol":"http","address":"127.0.0.1:8080","routes":[{"match":["path_prefix: /declared"],"target":{"cluster":"declared","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /disabled"],"target":{"cluster":"disabled","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /pool"],"target":{"cluster":"pool","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":[],"target":{"cluster":"managed","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false}],"route_count":4,"written_routes":[{"cluster":"declared","cluster_of":null,"service":"http","host":null,"example_path":"/declared/v1/logs","conditions":[],"token":"as_cluster"},{"cluster":"disabled","cluster_of":null,"service":"http","host":null,"example_path":"/disabled/v1/logs","conditions":[],"token":"as_cluster"},{"cluster":"pool","cluster_of":null,"service":"http","host":null,"example_path":"/pool/v1/logs","conditions":[],"token":"as_cluster"},{"cluster":"managed","cluster_of":null,"service":"http","host":null,"example_path":"/v1/logs","conditions":[],"token":"as_cluster"}],"certificates":[],"connections":0,"requests":13,"messages":null,"ledger":null,"copies":[],"refusals":{"cluster_disabled":8,"token_revoked":4}}],"spools":[],"verdict":{"state":"refusing","severity":"error","text":"senders to agents (cluster managed) had a revoked token: refused 4 requests in the last minute"}}');

INSERT INTO public.gateway_traffic (step, gateway, traffic) VALUES (359911005, 'edge d4e97a60', 'c:managed 1 0 15872 15872 1 0 0
d:m-2 1 0 15872 15872 1 0 0
');

INSERT INTO public.incident (id, ended, amount, content) VALUES ('91ce1e1c-1', 1799555040612, 8, '{"id":"91ce1e1c-1","gateway":"edge","kind":"refusal","started_at":"2027-01-10T04:23:52.633Z","ended_at":"2027-01-10T04:24:00.612Z","listener":"agents","clusters":["disabled"],"director":null,"quote":null,"code":"cluster_disabled","cause":"the cluster disabled was disabled, so agents refused its senders","effect":"refused 8 requests","amount":8,"unit":"requests","senders":[{"address":"127.0.0.1","amount":8}]}');
INSERT INTO public.incident (id, ended, amount, content) VALUES ('91ce1e1c-2', 1799555042612, 4, '{"id":"91ce1e1c-2","gateway":"edge","kind":"refusal","started_at":"2027-01-10T04:23:58.611Z","ended_at":"2027-01-10T04:24:02.612Z","listener":"agents","clusters":["managed"],"director":null,"quote":null,"code":"token_revoked","cause":"senders to agents (cluster managed) had a revoked token","effect":"refused 4 requests","amount":4,"unit":"requests","senders":[{"address":"127.0.0.1","amount":4}]}');

INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 0, 'm-1', '127.77.0.1', 911, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 1, 'm-2', '127.77.0.1', 913, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 2, 'm-3', '127.77.0.1', 915, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 0, 's-1', '127.77.0.1', 917, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 1, 's-2', '127.77.0.1', 919, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 2, 's-3', '127.77.0.1', 921, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('samplers', 0, 't-1', '127.77.0.1', 1, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('pool', 0, 'p-1', '127.77.0.1', 1, 100, '{"http":901}', '', '{"description":"Rack 7"}');

INSERT INTO public.rollout (cluster, number, record) VALUES ('managed', 1, '{"version":"1.1.0","user":"ci@example.com","drain_timeout":60000,"health_timeout":300000,"soak":0,"canary":0,"allow_version_skip":false,"number":1,"from":"1.0.0","started":1799555008782,"goal":"UPDATE","roll_back_from_step":0,"pause_reason":"","skipped":[],"steps":[{"number":1,"director":"m-1","from":"1.0.0","to":"1.1.0","rollback":false,"started":1799555009211,"state":"DONE","since":1799555013006,"unconfirmed_gateways":[],"problem":"","output":"","services":["http"],"without_traffic":true},{"number":2,"director":"m-2","from":"1.0.0","to":"1.1.0","rollback":false,"started":1799555013227,"state":"DONE","since":1799555016975,"unconfirmed_gateways":[],"problem":"","output":"","services":["http"],"without_traffic":true},{"number":3,"director":"m-3","from":"1.0.0","to":"1.1.0","rollback":false,"started":1799555017210,"state":"DONE","since":1799555021020,"unconfirmed_gateways":[],"problem":"","output":"","services":["http"],"without_traffic":true}],"reason":"","ended":1799555021230}');

INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (1, '0', '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', NULL, 'usher', '2027-01-10 04:22:21.133466', 0, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (2, '1', 'settings level', 'SQL', 'V1__settings_level.sql', 155478272, 'usher', '2027-01-10 04:22:21.254252', 19, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (3, '2', 'drain commands', 'SQL', 'V2__drain_commands.sql', 256457971, 'usher', '2027-01-10 04:22:21.326701', 30, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (4, '3', 'director settings', 'SQL', 'V3__director_settings.sql', -278169586, 'usher', '2027-01-10 04:22:21.426763', 13, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (5, '4', 'gateway reports', 'SQL', 'V4__gateway_reports.sql', -514197707, 'usher', '2027-01-10 04:22:21.492443', 68, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (6, '5', 'cluster growth', 'SQL', 'V5__cluster_growth.sql', 1484198974, 'usher', '2027-01-10 04:22:21.60412', 26, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (7, '6', 'token attributes', 'SQL', 'V6__token_attributes.sql', -1347858348, 'usher', '2027-01-10 04:22:21.684103', 9, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (8, '7', 'token life', 'SQL', 'V7__token_life.sql', -1440898706, 'usher', '2027-01-10 04:22:21.716091', 56, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (9, '8', 'gateway overviews', 'SQL', 'V8__gateway_overviews.sql', -998532405, 'usher', '2027-01-10 04:22:21.846175', 35, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (10, '9', 'incidents', 'SQL', 'V9__incidents.sql', 1411804735, 'usher', '2027-01-10 04:22:21.936153', 35, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (11, '10', 'activity details', 'SQL', 'V10__activity_details.sql', -1146890978, 'usher', '2027-01-10 04:22:22.024873', 25, true);

INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (1, '1', 'estate', 'SQL', 'V1__estate.sql', 1898669510, 'usher', '2027-01-10 04:22:19.292636', 326, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (2, '2', 'activity stands', 'SQL', 'V2__activity_stands.sql', -217246967, 'usher', '2027-01-10 04:22:19.857082', 26, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (3, '3', 'declared clusters', 'SQL', 'V3__declared_clusters.sql', 986843479, 'usher', '2027-01-10 04:22:19.964716', 35, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (4, '4', 'drains', 'SQL', 'V4__drains.sql', 1085580384, 'usher', '2027-01-10 04:22:20.036821', 33, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (5, '5', 'carried', 'SQL', 'V5__carried.sql', -2086725165, 'usher', '2027-01-10 04:22:20.132141', 11, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (6, '6', 'assignments', 'SQL', 'V6__assignments.sql', 1096886349, 'usher', '2027-01-10 04:22:20.185072', 61, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (7, '7', 'gateway address', 'SQL', 'V7__gateway_address.sql', 360280871, 'usher', '2027-01-10 04:22:20.303426', 12, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (8, '8', 'folded names', 'SQL', 'V8__folded_names.sql', -761927824, 'usher', '2027-01-10 04:22:20.352371', 40, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (9, '9', 'which store', 'SQL', 'V9__which_store.sql', 1116314605, 'usher', '2027-01-10 04:22:20.444169', 19, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (10, '10', 'also trusted', 'SQL', 'V10__also_trusted.sql', 824150331, 'usher', '2027-01-10 04:22:20.512291', 20, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (11, '11', 'rollouts', 'SQL', 'V11__rollouts.sql', -218004161, 'usher', '2027-01-10 04:22:20.583444', 83, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (12, '12', 'devices', 'SQL', 'V12__devices.sql', -967245711, 'usher', '2027-01-10 04:22:20.716509', 27, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (13, '13', 'zones', 'SQL', 'V13__zones.sql', -609543023, 'usher', '2027-01-10 04:22:20.788187', 11, true);

INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('7d692091bbd1f3923adfba6f3ba9e7fe', 'managed', 'revoked', 'sha256:05a43bb7f7b4999864129cf7d4e02ea797ea26eccd18806d3a46af8df35f970a', 1799555022307, 1831091022307, 1799555022591, '[]', '[]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('3f77c3d330954ce33781301c71a43506', 'declared', 'leaked', 'sha256:3f77c3d330954ce33781301c71a43506b8824428046cb73b30705da27b098f5c', 1799555022993, NULL, 1799555022993, '[]', '[]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('05e72be060b1f9ddafacb4a173ff8a66', 'pool', 'acme.old-05e72be0', 'sha256:867538e287d27a356e85921aa3a1a7f3021aab3f08968cc54cbef9a7e4d831e4', 1799555026803, 1799555027673, NULL, '[]', '[]', NULL, '{"site":"Hall 7","tenant":"acme"}', 10485760, '6c313e13d4fddb44e430eec48653f3f3');
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('6c313e13d4fddb44e430eec48653f3f3', 'pool', 'acme', 'sha256:974ed7399fe3560e8cc5b0fec56aff3de1076f0fa5006e733911c9a607bb822e', 1799555027673, NULL, NULL, '[]', '[]', NULL, '{"site":"Hall 7","tenant":"acme"}', 10485760, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('e47eb2bc2b5b4dfcf24f8bf8e612051c', 'managed', 'valid', 'sha256:53cd9594134e6fae782bba96dca0d73cff4c4ded5f25d50029af4c66f4459d75', 1799555021871, NULL, NULL, '[]', '[]', 1799555029794, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('613ec50765b2638cde3e9923db116a43', 'managed', 'scoped', 'sha256:d84e03eabd1eb8c92f03429dd6411019b48d13d1ad3b17f13e5b131ba36f4d46', 1799555022191, NULL, NULL, '["agents"]', '["192.0.2.0/24"]', NULL, '{"site":"Hall 9"}', NULL, NULL);

INSERT INTO public.token_traffic (digest, requests, bytes, senders) VALUES ('sha256:53cd9594134e6fae782bba96dca0d73cff4c4ded5f25d50029af4c66f4459d75', 1, 0, '');

ALTER TABLE ONLY public.activity_detail
    ADD CONSTRAINT activity_detail_pkey PRIMARY KEY (id);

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

