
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
ci@example.com', 1799550939404);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (2, 'ci@example.com', '127.0.0.1', 'Director', 'm-2', 'CreatedDirector', 'type: managed', 'type: managed
m-2
ci@example.com', 1799550943403);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (3, 'ci@example.com', '127.0.0.1', 'Director', 'm-3', 'CreatedDirector', 'type: managed', 'type: managed
m-3
ci@example.com', 1799550945252);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (4, 'ci@example.com', '127.0.0.1', 'Director', 's-1', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-1
ci@example.com', 1799550947759);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (5, 'ci@example.com', '127.0.0.1', 'Director', 's-2', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-2
ci@example.com', 1799550951080);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (6, 'ci@example.com', '127.0.0.1', 'Director', 's-3', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-3
ci@example.com', 1799550954035);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (7, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'CreatedCluster', 'type: managed; port: 8081; directors: m-1, m-2, m-3; tls.enabled: true; access.restriction.enabled: true; access.tokens.enabled: true; access.restriction.sources: +127.0.0.1, +192.0.2.10-192.0.2.20, +2001:db8::/32', 'type: managed; port: 8081; directors: m-1, m-2, m-3; tls.enabled: true; access.restriction.enabled: true; access.tokens.enabled: true; access.restriction.sources: +127.0.0.1, +192.0.2.10-192.0.2.20, +2001:db8::/32
managed
ci@example.com', 1799551118711);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (8, 'ci@example.com', '127.0.0.1', 'Cluster', 'self-managed', 'CreatedCluster', 'type: self_managed; port: 8081; directors: s-1, s-2, s-3; tls.enabled: true; access.restriction.enabled: false; access.tokens.enabled: false', 'type: self_managed; port: 8081; directors: s-1, s-2, s-3; tls.enabled: true; access.restriction.enabled: false; access.tokens.enabled: false
self-managed
ci@example.com', 1799551125827);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (9, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'StartedRollout', 'rollout 1 to 1.1.0', 'rollout 1 to 1.1.0
managed
ci@example.com', 1799551308485);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (10, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-1 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-1 from 1.0.0 to 1.1.0: done
managed
usher', 1799551319039);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (11, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-2 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-2 from 1.0.0 to 1.1.0: done
managed
usher', 1799551326084);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (12, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-3 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-3 from 1.0.0 to 1.1.0: done
managed
usher', 1799551333926);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (13, 'usher', '', 'Cluster', 'managed', 'EndedRollout', 'rollout 1 to 1.1.0; completed', 'rollout 1 to 1.1.0; completed
managed
usher', 1799551334556);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (14, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token valid (46ca2a44b2c02885572ceb622fb46f9c); expires: never', 'created token valid (46ca2a44b2c02885572ceb622fb46f9c); expires: never
managed
ci@example.com', 1799551336708);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (15, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token scoped (6a2d841cde83e6b158d762d7420e8b8a); expires: never; listeners: agents; sources: 192.0.2.0/24', 'created token scoped (6a2d841cde83e6b158d762d7420e8b8a); expires: never; listeners: agents; sources: 192.0.2.0/24
managed
ci@example.com', 1799551337658);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (16, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token revoked (670a82afb2c23339b59676e89c3a2d1b); expires: 2028-01-10T03:22:18.185Z', 'created token revoked (670a82afb2c23339b59676e89c3a2d1b); expires: 2028-01-10t03:22:18.185z
managed
ci@example.com', 1799551338479);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (17, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'revoked token revoked (670a82afb2c23339b59676e89c3a2d1b)', 'revoked token revoked (670a82afb2c23339b59676e89c3a2d1b)
managed
ci@example.com', 1799551339906);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (18, 'ci@example.com', '127.0.0.1', 'Cluster', 'declared', 'UpdatedCluster', 'revoked token leaked (2aef70f58b6709403bd5742421556163)', 'revoked token leaked (2aef70f58b6709403bd5742421556163)
declared
ci@example.com', 1799551341963);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (19, 'ci@example.com', '127.0.0.1', 'Cluster', 'disabled', 'DisabledCluster', 'enabled: true → false; directors: x-1 disabled, x-2 disabled, x-3 disabled', 'enabled: true → false; directors: x-1 disabled, x-2 disabled, x-3 disabled
disabled
ci@example.com', 1799551343304);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (20, 'ci@example.com', '127.0.0.1', 'Director', 'spare', 'CreatedDirector', 'type: managed', 'type: managed
spare
ci@example.com', 1799551345513);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (21, 'ci@example.com', '127.0.0.1', 'Director', 'spare', 'DisabledDirector', 'enabled: true → false', 'enabled: true → false
spare
ci@example.com', 1799551347320);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (22, 'ci@example.com', '127.0.0.1', 'Director', 'deleted', 'CreatedDirector', 'type: managed', 'type: managed
deleted
ci@example.com', 1799551348374);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (23, 'ci@example.com', '127.0.0.1', 'Director', 'deleted', 'DeletedDirector', 'type: managed', 'type: managed
deleted
ci@example.com', 1799551350335);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (24, 'ci@example.com', '127.0.0.1', 'Device', 'firewall', 'CreatedDevice', 'type: firewall; cluster: none → managed', 'type: firewall; cluster: none → managed
firewall
ci@example.com', 1799551350988);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (25, 'ci@example.com', '127.0.0.1', 'Device', 'switch', 'CreatedDevice', 'type: Schalter für Büro 7; director: none → spare', 'type: schalter für büro 7; director: none → spare
switch
ci@example.com', 1799551351579);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (26, 'ci@example.com', '127.0.0.1', 'Director', 'm-1', 'DrainedDirector', 'deadline for requests in flight: 2027-01-10T03:22:33.324Z', 'deadline for requests in flight: 2027-01-10t03:22:33.324z
m-1
ci@example.com', 1799551352759);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (27, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'CreatedCluster', 'type: pool; directors: p-1; access.restriction.enabled: false; access.tokens.enabled: true; access.tokens.issuers.pods.attributes.site: none → Hall 7; access.tokens.issuers.pods.attributes.tenant.claim: none → /kubernetes.io/namespace; access.tokens.issuers.pods.audience: none → usher; access.tokens.issuers.pods.audience_claim: none → aud; access.tokens.issuers.pods.bytes_per_second: none → 5MiB; access.tokens.issuers.pods.issuer: none → kubernetes; access.tokens.issuers.pods.keys_url: none → http://127.77.0.1:901/keys; access.tokens.issuers.pods.name: none → pods; access.tokens.issuers.pods.subject_claim: none → sub; access.tokens.issuers.pods.subjects: +sa:acme:*, +sa:shop:agent; access.tokens.issuers.provider.attributes.tenant: none → partners; access.tokens.issuers.provider.audience: none → telemetry; access.tokens.issuers.provider.audience_claim: none → aud; access.tokens.issuers.provider.bytes_per_second: none → unlimited; access.tokens.issuers.provider.ca: replaced; access.tokens.issuers.provider.issuer: none → https://127.77.0.1:901/realm; access.tokens.issuers.provider.name: none → provider; access.tokens.issuers.provider.proxy: none → http://(not shown)@127.77.0.3:908; access.tokens.issuers.provider.subject_claim: none → sub; access.tokens.issuers.provider.subjects: +*; access.tokens.issuers.clients.attributes.tenant: none → acme; access.tokens.issuers.clients.audience: none → agents; access.tokens.issuers.clients.audience_claim: none → client_id; access.tokens.issuers.clients.bytes_per_second: none → unlimited; access.tokens.issuers.clients.issuer: none → cognito; access.tokens.issuers.clients.keys_url: none → http://127.77.0.1:901/keys; access.tokens.issuers.clients.name: none → clients; access.tokens.issuers.clients.subject_claim: none → azp; access.tokens.issuers.clients.subjects: +collector', 'type: pool; directors: p-1; access.restriction.enabled: false; access.tokens.enabled: true; access.tokens.issuers.pods.attributes.site: none → hall 7; access.tokens.issuers.pods.attributes.tenant.claim: none → /kubernetes.io/namespace; access.tokens.issuers.pods.audience: none → usher; access.tokens.issuers.pods.audience_claim: none → aud; access.tokens.issuers.pods.bytes_per_second: none → 5mib; access.tokens.issuers.pods.issuer: none → kubernetes; access.tokens.issuers.pods.keys_url: none → http://127.77.0.1:901/keys; access.tokens.issuers.pods.name: none → pods; access.tokens.issuers.pods.subject_claim: none → sub; access.tokens.issuers.pods.subjects: +sa:acme:*, +sa:shop:agent; access.tokens.issuers.provider.attributes.tenant: none → partners; access.tokens.issuers.provider.audience: none → telemetry; access.tokens.issuers.provider.audience_claim: none → aud; access.tokens.issuers.provider.bytes_per_second: none → unlimited; access.tokens.issuers.provider.ca: replaced; access.tokens.issuers.provider.issuer: none → https://127.77.0.1:901/realm; access.tokens.issuers.provider.name: none → provider; access.tokens.issuers.provider.proxy: none → http://(not shown)@127.77.0.3:908; access.tokens.issuers.provider.subject_claim: none → sub; access.tokens.issuers.provider.subjects: +*; access.tokens.issuers.clients.attributes.tenant: none → acme; access.tokens.issuers.clients.audience: none → agents; access.tokens.issuers.clients.audience_claim: none → client_id; access.tokens.issuers.clients.bytes_per_second: none → unlimited; access.tokens.issuers.clients.issuer: none → cognito; access.tokens.issuers.clients.keys_url: none → http://127.77.0.1:901/keys; access.tokens.issuers.clients.name: none → clients; access.tokens.issuers.clients.subject_claim: none → azp; access.tokens.issuers.clients.subjects: +collector
pool
ci@example.com', 1799551359997);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (28, 'ci@example.com', '127.0.0.1', 'Cluster', 'discovered', 'CreatedCluster', 'type: pool; directors: ; access.restriction.enabled: false; access.tokens.enabled: false', 'type: pool; directors: ; access.restriction.enabled: false; access.tokens.enabled: false
discovered
ci@example.com', 1799551362663);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (29, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'UpdatedCluster', 'created token acme (eaa721c8f26ae93102c3e3a97779b891); expires: never; attributes: {site=Hall 7, tenant=acme}; bytes_per_second: 10MiB', 'created token acme (eaa721c8f26ae93102c3e3a97779b891); expires: never; attributes: {site=hall 7, tenant=acme}; bytes_per_second: 10mib
pool
ci@example.com', 1799551365368);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (30, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'UpdatedCluster', 'rotated token acme (5e73f85789edb5f37ea2359d9109e71d); expires: never; attributes: {site=Hall 7, tenant=acme}; bytes_per_second: 10MiB; old token: acme.old-eaa721c8 (eaa721c8f26ae93102c3e3a97779b891), until 2027-01-10T03:22:47.602Z', 'rotated token acme (5e73f85789edb5f37ea2359d9109e71d); expires: never; attributes: {site=hall 7, tenant=acme}; bytes_per_second: 10mib; old token: acme.old-eaa721c8 (eaa721c8f26ae93102c3e3a97779b891), until 2027-01-10t03:22:47.602z
pool
ci@example.com', 1799551368649);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (31, 'ci@example.com', '127.0.0.1', 'Cluster', 'samplers', 'CreatedCluster', 'type: pool; directors: t-1; access.restriction.enabled: false; access.tokens.enabled: false', 'type: pool; directors: t-1; access.restriction.enabled: false; access.tokens.enabled: false
samplers
ci@example.com', 1799551370731);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (32, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'UpdatedCluster', 'access.deny: +127.0.0.3, +198.51.100.10-198.51.100.20, +2001:db8:bad::/48', 'access.deny: +127.0.0.3, +198.51.100.10-198.51.100.20, +2001:db8:bad::/48
pool
ci@example.com', 1799551384383);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (34, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'changed token scoped (6a2d841cde83e6b158d762d7420e8b8a); attributes.site: none → Hall 9', 'changed token scoped (6a2d841cde83e6b158d762d7420e8b8a); attributes.site: none → hall 9
managed
ci@example.com', 1799551399820);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (36, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'UpdatedCluster', 'balancing.panic_threshold: 40 → 50; balancing.fair_share: false → true; balancing.rebalance.close_tcp: true → false', 'balancing.panic_threshold: 40 → 50; balancing.fair_share: false → true; balancing.rebalance.close_tcp: true → false
pool
ci@example.com', 1799551402618);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (33, 'ci@example.com', '127.0.0.1', 'Cluster', 'samplers', 'UpdatedCluster', 'access.restriction.enabled: false → true; access.restriction.sources: +10.0.0.0/24, +10.0.1.0/24, +10.0.2.0/24, +10.0.3.0/24, +10.0.4.0/24 and 495 more; access.restriction.sources: +10.0.5.0/24, +10.0.6.0/24, +10.0.7.0/24, +10.0.8.0/24, +10.0.9.0/24, +10.0.10.0/24, +10.0.11.0/24, +10.0.12.0/24, +10.0.13.0/24, +10.0.14.0/24, +10.0.15.0/24, +10.0.16.0/24, +10.0.17.0/24, +10.0.18.0/24, +10.0.19.0/24, +10.0.20.0/24, +10.0.21.0/24, +10.0.22.0/24, +10.0.23.0/24, +10.0.24.0/24, +10.0.25.0/24, +10.0.26.0/24, +10.0.27.0/24, +10.0.28.0/24, +10.0.29.0/24, +10.0.30.0/24, +10.0.31.0/24, +10.0.32.0/24, +10.0.33.0/24, +10.0.34.0/24, +10.0.35.0/24, +10.0.36.0/24, +10.0.37.0/24, +10.0.38.0/24, +10.0.39.0/24, +10.0.40.0/24, +10.0.41.0/24, +10.0.42.0/24, +10.0.43.0/24, +10.0.44.0/24, +10.0.45.0/24, +10.0.46.0/24, +10.0.47.0/24, +10.0.48.0/24, +10.0.49.0/24, +10.0.50.0/24, +10.0.51.0/24, +10.0.52.0/24, +10.0.53.0/24, +10.0.54.0/24, +10.0.55.0/24, +10.0.56.0/24, +10.0.57.0/24, +10.0.58.0/24, +10.0.59.0/24, +10.0.60.0/24, +10.0.61.0/24, +10.0.62.0/24, +10.0.63.0/24, +10.0.64.0/24, +10.0.65.0/24, +10.0.66.0/24, +10.0.67.0/24, +10.0.68.0/24, +10.0.69.0/24, +10.0.70.0/24, +10.0.71.0/24, +10.0.72.0/24, +10.0.73.0/24, +10.0.74.0/24, +10.0.75.0/24, +10.0.76.0/24, +10.0.77.0/24, +10.0.78.0/24, +10.0.79.0/24, +10.0.80.0/24, +10.0.81.0/24, +10.0.82.0/24, +10.0.83.0/24, +10.0.84.0/24, +10.0.85.0/24, +10.0.86.0/24, +10.0.87.0/24, +10.0.88.0/24, +10.0.89.0/24, +10.0.90.0/24, +10.0.91.0/24, +10.0.92.0/24, +10.0.93.0/24, +10.0.94.0/24, +10.0.95.0/24, +10.0.96.0/24, +10.0.97.0/24, +10.0.98.0/24, +10.0.99.0/24, +10.0.100.0/24, +10.0.101.0/24, +10.0.102.0/24, +10.0.103.0/24, +10.0.104.0/24, +10.0.105.0/24, +10.0.106.0/24, +10.0.107.0/24, +10.0.108.0/24, +10.0.109.0/24, +10.0.110.0/24, +10.0.111.0/24, +10.0.112.0/24, +10.0.113.0/24, +10.0.114.0/24, +10.0.115.0/24, +10.0.116.0/24, +10.0.117.0/24, +10.0.118.0/24, +10.0.119.0/24, +10.0.120.0/24, +10.0.121.0/24, +10.0.122.0/24, +10.0.123.0/24, +10.0.124.0/24, +10.0.125.0/24, +10.0.126.0/24, +10.0.127.0/24, +10.0.128.0/24, +10.0.129.0/24, +10.0.130.0/24, +10.0.131.0/24, +10.0.132.0/24, +10.0.133.0/24, +10.0.134.0/24, +10.0.135.0/24, +10.0.136.0/24, +10.0.137.0/24, +10.0.138.0/24, +10.0.139.0/24, +10.0.140.0/24, +10.0.141.0/24, +10.0.142.0/24, +10.0.143.0/24, +10.0.144.0/24, +10.0.145.0/24, +10.0.146.0/24, +10.0.147.0/24, +10.0.148.0/24, +10.0.149.0/24, +10.0.150.0/24, +10.0.151.0/24, +10.0.152.0/24, +10.0.153.0/24, +10.0.154.0/24, +10.0.155.0/24, +10.0.156.0/24, +10.0.157.0/24, +10.0.158.0/24, +10.0.159.0/24, +10.0.160.0/24, +10.0.161.0/24, +10.0.162.0/24, +10.0.163.0/24, +10.0.164.0/24, +10.0.165.0/24, +10.0.166.0/24, +10.0.167.0/24, +10.0.168.0/24, +10.0.169.0/24, +10.0.170.0/24, +10.0.171.0/24, +10.0.172.0/24, +10.0.173.0/24, +10.0.174.0/24, +10.0.175.0/24, +10.0.176.0/24, +10.0.177.0/24, +10.0.178.0/24, +10.0.179.0/24, +10.0.180.0/24, +10.0.181.0/24, +10.0.182.0/24, +10.0.183.0/24, +10.0.184.0/24, +10.0.185.0/24, +10.0.186.0/24, +10.0.187.0/24, +10.0.188.0/24, +10.0.189.0/24, +10.0.190.0/24, +10.0.191.0/24, +10.0.192.0/24, +10.0.193.0/24, +10.0.194.0/24, +10.0.195.0/24, +10.0.196.0/24, +10.0.197.0/24, +10.0.198.0/24, +10.0.199.0/24, +10.0.200.0/24, +10.0.201.0/24, +10.0.202.0/24, +10.0.203.0/24, +10.0.204.0/24, +10.0.205.0/24, +10.0.206.0/24, +10.0.207.0/24, +10.0.208.0/24, +10.0.209.0/24, +10.0.210.0/24, +10.0.211.0/24, +10.0.212.0/24, +10.0.213.0/24, +10.0.214.0/24, +10.0.215.0/24, +10.0.216.0/24, +10.0.217.0/24, +10.0.218.0/24, +10.0.219.0/24, +10.0.220.0/24, +10.0.221.0/24, +10.0.222.0/24, +10.0.223.0/24, +10.0.224.0/24, +10.0.225.0/24, +10.0.226.0/24, +10.0.227.0/24, +10.0.228.0/24, +10.0.229.0/24, +10.0.230.0/24, +10.0.231.0/24, +10.0.232.0/24, +10.0.233.0/24, +10.0.234.0/24, +10.0.235.0/24, +10.0.236.0/24, +10.0.237.0/24, +10.0.238.0/24, +10.0.239.0/24, +10.0.240.0/24, +10.0.241.0/24, +10.0.242.0/24, +10.0.243.0/24, +10.0.244.0/24, +10.0.245.0/24, +10.0.246.0/24, +10.0.247.0/24, +10.0.248.0/24, +10.0.249.0/24…', 'access.restriction.enabled: false → true; access.restriction.sources: +10.0.0.0/24, +10.0.1.0/24, +10.0.2.0/24, +10.0.3.0/24, +10.0.4.0/24 and 495 more; access.restriction.sources: +10.0.5.0/24, +10.0.6.0/24, +10.0.7.0/24, +10.0.8.0/24, +10.0.9.0/24, +10.0.10.0/24, +10.0.11.0/24, +10.0.12.0/24, +10.0.13.0/24, +10.0.14.0/24, +10.0.15.0/24, +10.0.16.0/24, +10.0.17.0/24, +10.0.18.0/24, +10.0.19.0/24, +10.0.20.0/24, +10.0.21.0/24, +10.0.22.0/24, +10.0.23.0/24, +10.0.24.0/24, +10.0.25.0/24, +10.0.26.0/24, +10.0.27.0/24, +10.0.28.0/24, +10.0.29.0/24, +10.0.30.0/24, +10.0.31.0/24, +10.0.32.0/24, +10.0.33.0/24, +10.0.34.0/24, +10.0.35.0/24, +10.0.36.0/24, +10.0.37.0/24, +10.0.38.0/24, +10.0.39.0/24, +10.0.40.0/24, +10.0.41.0/24, +10.0.42.0/24, +10.0.43.0/24, +10.0.44.0/24, +10.0.45.0/24, +10.0.46.0/24, +10.0.47.0/24, +10.0.48.0/24, +10.0.49.0/24, +10.0.50.0/24, +10.0.51.0/24, +10.0.52.0/24, +10.0.53.0/24, +10.0.54.0/24, +10.0.55.0/24, +10.0.56.0/24, +10.0.57.0/24, +10.0.58.0/24, +10.0.59.0/24, +10.0.60.0/24, +10.0.61.0/24, +10.0.62.0/24, +10.0.63.0/24, +10.0.64.0/24, +10.0.65.0/24, +10.0.66.0/24, +10.0.67.0/24, +10.0.68.0/24, +10.0.69.0/24, +10.0.70.0/24, +10.0.71.0/24, +10.0.72.0/24, +10.0.73.0/24, +10.0.74.0/24, +10.0.75.0/24, +10.0.76.0/24, +10.0.77.0/24, +10.0.78.0/24, +10.0.79.0/24, +10.0.80.0/24, +10.0.81.0/24, +10.0.82.0/24, +10.0.83.0/24, +10.0.84.0/24, +10.0.85.0/24, +10.0.86.0/24, +10.0.87.0/24, +10.0.88.0/24, +10.0.89.0/24, +10.0.90.0/24, +10.0.91.0/24, +10.0.92.0/24, +10.0.93.0/24, +10.0.94.0/24, +10.0.95.0/24, +10.0.96.0/24, +10.0.97.0/24, +10.0.98.0/24, +10.0.99.0/24, +10.0.100.0/24, +10.0.101.0/24, +10.0.102.0/24, +10.0.103.0/24, +10.0.104.0/24, +10.0.105.0/24, +10.0.106.0/24, +10.0.107.0/24, +10.0.108.0/24, +10.0.109.0/24, +10.0.110.0/24, +10.0.111.0/24, +10.0.112.0/24, +10.0.113.0/24, +10.0.114.0/24, +10.0.115.0/24, +10.0.116.0/24, +10.0.117.0/24, +10.0.118.0/24, +10.0.119.0/24, +10.0.120.0/24, +10.0.121.0/24, +10.0.122.0/24, +10.0.123.0/24, +10.0.124.0/24, +10.0.125.0/24, +10.0.126.0/24, +10.0.127.0/24, +10.0.128.0/24, +10.0.129.0/24, +10.0.130.0/24, +10.0.131.0/24, +10.0.132.0/24, +10.0.133.0/24, +10.0.134.0/24, +10.0.135.0/24, +10.0.136.0/24, +10.0.137.0/24, +10.0.138.0/24, +10.0.139.0/24, +10.0.140.0/24, +10.0.141.0/24, +10.0.142.0/24, +10.0.143.0/24, +10.0.144.0/24, +10.0.145.0/24, +10.0.146.0/24, +10.0.147.0/24, +10.0.148.0/24, +10.0.149.0/24, +10.0.150.0/24, +10.0.151.0/24, +10.0.152.0/24, +10.0.153.0/24, +10.0.154.0/24, +10.0.155.0/24, +10.0.156.0/24, +10.0.157.0/24, +10.0.158.0/24, +10.0.159.0/24, +10.0.160.0/24, +10.0.161.0/24, +10.0.162.0/24, +10.0.163.0/24, +10.0.164.0/24, +10.0.165.0/24, +10.0.166.0/24, +10.0.167.0/24, +10.0.168.0/24, +10.0.169.0/24, +10.0.170.0/24, +10.0.171.0/24, +10.0.172.0/24, +10.0.173.0/24, +10.0.174.0/24, +10.0.175.0/24, +10.0.176.0/24, +10.0.177.0/24, +10.0.178.0/24, +10.0.179.0/24, +10.0.180.0/24, +10.0.181.0/24, +10.0.182.0/24, +10.0.183.0/24, +10.0.184.0/24, +10.0.185.0/24, +10.0.186.0/24, +10.0.187.0/24, +10.0.188.0/24, +10.0.189.0/24, +10.0.190.0/24, +10.0.191.0/24, +10.0.192.0/24, +10.0.193.0/24, +10.0.194.0/24, +10.0.195.0/24, +10.0.196.0/24, +10.0.197.0/24, +10.0.198.0/24, +10.0.199.0/24, +10.0.200.0/24, +10.0.201.0/24, +10.0.202.0/24, +10.0.203.0/24, +10.0.204.0/24, +10.0.205.0/24, +10.0.206.0/24, +10.0.207.0/24, +10.0.208.0/24, +10.0.209.0/24, +10.0.210.0/24, +10.0.211.0/24, +10.0.212.0/24, +10.0.213.0/24, +10.0.214.0/24, +10.0.215.0/24, +10.0.216.0/24, +10.0.217.0/24, +10.0.218.0/24, +10.0.219.0/24, +10.0.220.0/24, +10.0.221.0/24, +10.0.222.0/24, +10.0.223.0/24, +10.0.224.0/24, +10.0.225.0/24, +10.0.226.0/24, +10.0.227.0/24, +10.0.228.0/24, +10.0.229.0/24, +10.0.230.0/24, +10.0.231.0/24, +10.0.232.0/24, +10.0.233.0/24, +10.0.234.0/24, +10.0.235.0/24, +10.0.236.0/24, +10.0.237.0/24, +10.0.238.0/24, +10.0.239.0/24, +10.0.240.0/24, +10.0.241.0/24, +10.0.242.0/24, +10.0.243.0/24, +10.0.244.0/24, +10.0.245.0/24, +10.0.246.0/24, +10.0.247.0/24, +10.0.248.0/24, +10.0.249.0/24, +10.1.0.0/24, +10.1.1.0/24, +10.1.2.0/24, +10.1.3.0/24, +10.1.4.0/24, +10.1.5.0/24, +10.1.6.0/24, +10.1.7.0/24, +10.1.8.0/24, +10.1.9.0/24, +10.1.10.0/24, +10.1.11.0/24, +10.1.12.0/24, +10.1.13.0/24, +10.1.14.0/24, +10.1.15.0/24, +10.1.16.0/24, +10.1.17.0/24, +10.1.18.0/24, +10.1.19.0/24, +10.1.20.0/24, +10.1.21.0/24, +10.1.22.0/24, +10.1.23.0/24, +10.1.24.0/24, +10.1.25.0/24, +10.1.26.0/24, +10.1.27.0/24, +10.1.28.0/24, +10.1.29.0/24, +10.1.30.0/24, +10.1.31.0/24, +10.1.32.0/24, +10.1.33.0/24, +10.1.34.0/24, +10.1.35.0/24, +10.1.36.0/24, +10.1.37.0/24, +10.1.38.0/24, +10.1.39.0/24, +10.1.40.0/24, +10.1.41.0/24, +10.1.42.0/24, +10.1.43.0/24, +10.1.44.0/24, +10.1.45.0/24, +10.1.46.0/24, +10.1.47.0/24, +10.1.48.0/24, +10.1.49.0/24, +10.1.50.0/24, +10.1.51.0/24, +10.1.52.0/24, +10.1.53.0/24, +10.1.54.0/24, +10.1.55.0/24, +10.1.56.0/24, +10.1.57.0/24, +10.1.58.0/24, +10.1.59.0/24, +10.1.60.0/24, +10.1.61.0/24, +10.1.62.0/24, +10.1.63.0/24, +10.1.64.0/24, +10.1.65.0/24, +10.1.66.0/24, +10.1.67.0/24, +10.1.68.0/24, +10.1.69.0/24, +10.1.70.0/24, +10.1.71.0/24, +10.1.72.0/24, +10.1.73.0/24, +10.1.74.0/24, +10.1.75.0/24, +10.1.76.0/24, +10.1.77.0/24, +10.1.78.0/24, +10.1.79.0/24, +10.1.80.0/24, +10.1.81.0/24, +10.1.82.0/24, +10.1.83.0/24, +10.1.84.0/24, +10.1.85.0/24, +10.1.86.0/24, +10.1.87.0/24, +10.1.88.0/24, +10.1.89.0/24, +10.1.90.0/24, +10.1.91.0/24, +10.1.92.0/24, +10.1.93.0/24, +10.1.94.0/24, +10.1.95.0/24, +10.1.96.0/24, +10.1.97.0/24, +10.1.98.0/24, +10.1.99.0/24, +10.1.100.0/24, +10.1.101.0/24, +10.1.102.0/24, +10.1.103.0/24, +10.1.104.0/24, +10.1.105.0/24, +10.1.106.0/24, +10.1.107.0/24, +10.1.108.0/24, +10.1.109.0/24, +10.1.110.0/24, +10.1.111.0/24, +10.1.112.0/24, +10.1.113.0/24, +10.1.114.0/24, +10.1.115.0/24, +10.1.116.0/24, +10.1.117.0/24, +10.1.118.0/24, +10.1.119.0/24, +10.1.120.0/24, +10.1.121.0/24, +10.1.122.0/24, +10.1.123.0/24, +10.1.124.0/24, +10.1.125.0/24, +10.1.126.0/24, +10.1.127.0/24, +10.1.128.0/24, +10.1.129.0/24, +10.1.130.0/24, +10.1.131.0/24, +10.1.132.0/24, +10.1.133.0/24, +10.1.134.0/24, +10.1.135.0/24, +10.1.136.0/24, +10.1.137.0/24, +10.1.138.0/24, +10.1.139.0/24, +10.1.140.0/24, +10.1.141.0/24, +10.1.142.0/24, +10.1.143.0/24, +10.1.144.0/24, +10.1.145.0/24, +10.1.146.0/24, +10.1.147.0/24, +10.1.148.0/24, +10.1.149.0/24, +10.1.150.0/24, +10.1.151.0/24, +10.1.152.0/24, +10.1.153.0/24, +10.1.154.0/24, +10.1.155.0/24, +10.1.156.0/24, +10.1.157.0/24, +10.1.158.0/24, +10.1.159.0/24, +10.1.160.0/24, +10.1.161.0/24, +10.1.162.0/24, +10.1.163.0/24, +10.1.164.0/24, +10.1.165.0/24, +10.1.166.0/24, +10.1.167.0/24, +10.1.168.0/24, +10.1.169.0/24, +10.1.170.0/24, +10.1.171.0/24, +10.1.172.0/24, +10.1.173.0/24, +10.1.174.0/24, +10.1.175.0/24, +10.1.176.0/24, +10.1.177.0/24, +10.1.178.0/24, +10.1.179.0/24, +10.1.180.0/24, +10.1.181.0/24, +10.1.182.0/24, +10.1.183.0/24, +10.1.184.0/24, +10.1.185.0/24, +10.1.186.0/24, +10.1.187.0/24, +10.1.188.0/24, +10.1.189.0/24, +10.1.190.0/24, +10.1.191.0/24, +10.1.192.0/24, +10.1.193.0/24, +10.1.194.0/24, +10.1.195.0/24, +10.1.196.0/24, +10.1.197.0/24, +10.1.198.0/24, +10.1.199.0/24, +10.1.200.0/24, +10.1.201.0/24, +10.1.202.0/24, +10.1.203.0/24, +10.1.204.0/24, +10.1.205.0/24, +10.1.206.0/24, +10.1.207.0/24, +10.1.208.0/24, +10.1.209.0/24, +10.1.210.0/24, +10.1.211.0/24, +10.1.212.0/24, +10.1.213.0/24, +10.1.214.0/24, +10.1.215.0/24, +10.1.216.0/24, +10.1.217.0/24, +10.1.218.0/24, +10.1.219.0/24, +10.1.220.0/24, +10.1.221.0/24, +10.1.222.0/24, +10.1.223.0/24, +10.1.224.0/24, +10.1.225.0/24, +10.1.226.0/24, +10.1.227.0/24, +10.1.228.0/24, +10.1.229.0/24, +10.1.230.0/24, +10.1.231.0/24, +10.1.232.0/24, +10.1.233.0/24, +10.1.234.0/24, +10.1.235.0/24, +10.1.236.0/24, +10.1.237.0/24, +10.1.238.0/24, +10.1.239.0/24, +10.1.240.0/24, +10.1.241.0/24, +10.1.242.0/24, +10.1.243.0/24, +10.1.244.0/24, +10.1.245.0/24, +10.1.246.0/24, +10.1.247.0/24, +10.1.248.0/24, +10.1.249.0/24
samplers
ci@example.com', 1799551394713);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (35, 'ci@example.com', '127.0.0.1', 'Device', 'firewall', 'UpdatedDevice', 'type: firewall → router', 'type: firewall → router
firewall
ci@example.com', 1799551401228);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (37, 'ci@example.com', '127.0.0.1', 'Cluster', 'discovered', 'UpdatedCluster', 'balancing.policy: least_requests → consistent_hash; balancing.hash_on: source → resource:service.name', 'balancing.policy: least_requests → consistent_hash; balancing.hash_on: source → resource:service.name
discovered
ci@example.com', 1799551405125);

INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (1, 262, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"m-1"},{"path":["address"],"old":null,"new":"127.77.0.1"},{"path":["port"],"old":null,"new":911},{"path":["services"],"old":null,"new":"{http=901}"},{"path":["enabled"],"old":null,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (2, 262, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"m-2"},{"path":["address"],"old":null,"new":"127.77.0.1"},{"path":["port"],"old":null,"new":913},{"path":["services"],"old":null,"new":"{http=901}"},{"path":["enabled"],"old":null,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (3, 262, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"m-3"},{"path":["address"],"old":null,"new":"127.77.0.1"},{"path":["port"],"old":null,"new":915},{"path":["services"],"old":null,"new":"{http=901}"},{"path":["enabled"],"old":null,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (4, 267, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"s-1"},{"path":["address"],"old":null,"new":"127.77.0.1"},{"path":["port"],"old":null,"new":917},{"path":["services"],"old":null,"new":"{http=901}"},{"path":["enabled"],"old":null,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (5, 267, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"s-2"},{"path":["address"],"old":null,"new":"127.77.0.1"},{"path":["port"],"old":null,"new":919},{"path":["services"],"old":null,"new":"{http=901}"},{"path":["enabled"],"old":null,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (6, 267, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"s-3"},{"path":["address"],"old":null,"new":"127.77.0.1"},{"path":["port"],"old":null,"new":921},{"path":["services"],"old":null,"new":"{http=901}"},{"path":["enabled"],"old":null,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (7, 1686, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"managed"},{"path":["type"],"old":null,"new":"managed"},{"path":["port"],"old":null,"new":8081},{"path":["enabled"],"old":null,"new":true},{"path":["tls"],"old":null,"new":{"enabled":true}},{"path":["directors"],"old":null,"new":[{"name":"m-1","address":"127.77.0.1","port":911,"weight":100,"services":{"http":901},"enabled":true},{"name":"m-2","address":"127.77.0.1","port":913,"weight":100,"services":{"http":901},"enabled":true},{"name":"m-3","address":"127.77.0.1","port":915,"weight":100,"services":{"http":901},"enabled":true}]},{"path":["access"],"old":null,"new":{"restriction":{"enabled":true,"sources":["127.0.0.1","192.0.2.10-192.0.2.20","2001:db8::/32"]},"deny":[],"tokens":{"enabled":true,"issuers":[]}}},{"path":["balancing"],"old":null,"new":{"policy":"round_robin","hash_on":"source","hash_load_limit":150,"drain_linger":"35s","slow_start":"0s","prefer_local_zone":false,"local_zone_min_percent":50,"panic_threshold":50,"fair_share":false,"circuit_breaker":{"max_in_flight":0,"failures":5},"rebalance":{"automatic":true,"percent_per_second":2,"delay":"10s","grace":"30s","close_tcp":false}}},{"path":["health"],"old":null,"new":{"check":"http","service":"http","path":"/health","interval":"500ms","timeout":"5s","silence_timeout":"10s","healthy_after":2,"unhealthy_after":2}},{"path":["retry"],"old":null,"new":{"budget_percent":10,"minimum_per_second":10}},{"path":["services"],"old":null,"new":{}}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (8, 2504, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"self-managed"},{"path":["type"],"old":null,"new":"self_managed"},{"path":["port"],"old":null,"new":8081},{"path":["enabled"],"old":null,"new":true},{"path":["tls"],"old":null,"new":{"enabled":true,"certificate":"-----BEGIN CERTIFICATE-----\nMIIBhjCCASygAwIBAgIUEdZx4lNlZ0jA+L20mRvcy+LcrPowCgYIKoZIzj0EAwIw\nDzENMAsGA1UEAwwEbWVzaDAgFw0yNzAxMTAwMzE4MzlaGA8yMTI2MTIxNzAzMTgz\nOVowDzENMAsGA1UEAwwEbWVzaDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABMMe\n3RzqrnCUUznorFtvQgzsLUx/DMa9ytpymAZDBtuSh0soZSZ25jo1ZONXHbcj9FFp\nVNGpWFFbiT/v1nb43GOjZDBiMB0GA1UdDgQWBBSlqrdxTTV5ZqcZHR4afDdunHfS\nVTAfBgNVHSMEGDAWgBSlqrdxTTV5ZqcZHR4afDdunHfSVTAPBgNVHRMBAf8EBTAD\nAQH/MA8GA1UdEQQIMAaHBH8AAAEwCgYIKoZIzj0EAwIDSAAwRQIgLbAi3H5P53E4\n3vvAh6w6qAKOFIRbarRkWq9EvLd5NPQCIQDftBxQlmKGOu+CURDhNV/GAOu5Xx8h\n67C8FbdGWhlAnw==\n-----END CERTIFICATE-----\n"}},{"path":["directors"],"old":null,"new":[{"name":"s-1","address":"127.77.0.1","port":917,"weight":100,"services":{"http":901},"enabled":true},{"name":"s-2","address":"127.77.0.1","port":919,"weight":100,"services":{"http":901},"enabled":true},{"name":"s-3","address":"127.77.0.1","port":921,"weight":100,"services":{"http":901},"enabled":true}]},{"path":["access"],"old":null,"new":{"restriction":{"enabled":false,"sources":[]},"deny":[],"tokens":{"enabled":false,"issuers":[]}}},{"path":["balancing"],"old":null,"new":{"policy":"least_requests","hash_on":"source","hash_load_limit":150,"drain_linger":"35s","slow_start":"0s","prefer_local_zone":false,"local_zone_min_percent":50,"panic_threshold":50,"fair_share":false,"circuit_breaker":{"max_in_flight":0,"failures":5},"rebalance":{"automatic":true,"percent_per_second":2,"delay":"10s","grace":"30s","close_tcp":false}}},{"path":["health"],"old":null,"new":{"check":"tcp","service":"http","path":"/health","interval":"2s","timeout":"400ms","silence_timeout":"10s","healthy_after":2,"unhealthy_after":2}},{"path":["retry"],"old":null,"new":{"budget_percent":20,"minimum_per_second":10}},{"path":["services"],"old":null,"new":{}},{"path":["update"],"old":null,"new":{"mode":"auto","method":"schedule","version":"1.0.0","cron":"0 2 * * SUN-THU","interval":"30s","time_zone":"UTC","drain_timeout":"1m","health_timeout":"5m","soak":"1m","canary":0,"allow_version_skip":false}},{"secret":"tls.private_key","old":null,"new":"c811e17d9f8c8bfa"}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (9, 18, NULL, '');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (10, 49, NULL, '');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (11, 49, NULL, '');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (12, 49, NULL, '');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (13, 29, NULL, '');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (14, 291, NULL, '{"format":1,"fields":[{"path":["tokens","46ca2a44b2c02885572ceb622fb46f9c"],"old":null,"new":{"name":"valid","sources":[],"listeners":[],"expires":"never","revoked":false,"attributes":{},"bytes_per_second":"unlimited"}}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (15, 357, NULL, '{"format":1,"fields":[{"path":["tokens","6a2d841cde83e6b158d762d7420e8b8a"],"old":null,"new":{"name":"scoped","sources":["192.0.2.0/24"],"listeners":["agents"],"expires":"never","revoked":false,"attributes":{},"bytes_per_second":"unlimited"}}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (16, 333, NULL, '{"format":1,"fields":[{"path":["tokens","670a82afb2c23339b59676e89c3a2d1b"],"old":null,"new":{"name":"revoked","sources":[],"listeners":[],"expires":"2028-01-10T03:22:18.185Z","revoked":false,"attributes":{},"bytes_per_second":"unlimited"}}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (17, 167, NULL, '{"format":1,"fields":[{"path":["tokens","670a82afb2c23339b59676e89c3a2d1b","revoked"],"old":false,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (18, 166, NULL, '{"format":1,"fields":[{"path":["tokens","2aef70f58b6709403bd5742421556163","revoked"],"old":false,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (19, 141, NULL, '{"format":1,"fields":[{"path":["enabled"],"old":true,"new":false}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (20, 164, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"spare"},{"path":["services"],"old":null,"new":""},{"path":["enabled"],"old":null,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (21, 88, NULL, '{"format":1,"fields":[{"path":["enabled"],"old":true,"new":false}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (22, 166, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"deleted"},{"path":["services"],"old":null,"new":""},{"path":["enabled"],"old":null,"new":true}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (23, 166, NULL, '{"format":1,"fields":[{"path":["name"],"old":"deleted","new":null},{"path":["services"],"old":"","new":null},{"path":["enabled"],"old":true,"new":null}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (24, 202, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"firewall"},{"path":["type"],"old":null,"new":"firewall"},{"path":["cluster"],"old":null,"new":"managed"}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (25, 220, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"switch"},{"path":["type"],"old":null,"new":"Schalter für Büro 7"},{"path":["director"],"old":null,"new":"spare"}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (26, 57, NULL, '');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (29, 381, NULL, '{"format":1,"fields":[{"path":["tokens","eaa721c8f26ae93102c3e3a97779b891"],"old":null,"new":{"name":"acme","sources":[],"listeners":[],"expires":"never","revoked":false,"attributes":{"site":"Hall 7","tenant":"acme"},"bytes_per_second":"10MiB"}}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (27, 4999, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"pool"},{"path":["type"],"old":null,"new":"pool"},{"path":["port"],"old":null,"new":8081},{"path":["enabled"],"old":null,"new":true},{"path":["tls"],"old":null,"new":{"enabled":false}},{"path":["directors"],"old":null,"new":[{"name":"p-1","address":"127.77.0.1","weight":100,"services":{"http":901},"description":"Rack 7","enabled":true}]},{"path":["access"],"old":null,"new":{"restriction":{"enabled":false,"sources":[]},"deny":[],"tokens":{"enabled":true,"issuers":[{"name":"pods","issuer":"kubernetes","audience":"usher","audience_claim":"aud","subjects":["sa:acme:*","sa:shop:agent"],"subject_claim":"sub","attributes":{"site":"Hall 7","tenant":{"claim":"/kubernetes.io/namespace"}},"bytes_per_second":"5MiB","keys_url":"http://127.77.0.1:901/keys"},{"name":"provider","issuer":"https://127.77.0.1:901/realm","audience":"telemetry","audience_claim":"aud","subjects":["*"],"subject_claim":"sub","attributes":{"tenant":"partners"},"bytes_per_second":"unlimited","ca":"-----BEGIN CERTIFICATE-----\nMIIBjTCCATKgAwIBAgIUEBwD58Fz0siBhadjb1/zR7uy+vswCgYIKoZIzj0EAwIw\nEjEQMA4GA1UEAwwHY29udHJvbDAgFw0yNzAxMTAwMzEzMDdaGA8yMTI2MTIxNzAz\nMTMwN1owEjEQMA4GA1UEAwwHY29udHJvbDBZMBMGByqGSM49AgEGCCqGSM49AwEH\nA0IABKywTVq1yK+VcnIlwUG/w3L8anUJY+nOY5B7WIGmAUVEnsTCtX1rSdeWVCFa\nVQV/hDegvfCyqTXr+PLAZ8wKA6GjZDBiMB0GA1UdDgQWBBRQ9wpThNLQdfJV+g1a\nLvY13V6iRzAfBgNVHSMEGDAWgBRQ9wpThNLQdfJV+g1aLvY13V6iRzAPBgNVHRMB\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBH8AAAEwCgYIKoZIzj0EAwIDSQAwRgIhAJMH\nBbIOwptoefixgIW52eMnZhQjP0OJzR+etOd/+F2iAiEAsmsQQurGmN4SPseVr4aT\n3Ss/DJ0cAXQH4ntyRmMkxyg=\n-----END CERTIFICATE-----\n","proxy":"http://(not shown)@127.77.0.3:908"},{"name":"clients","issuer":"cognito","audience":"agents","audience_claim":"client_id","subjects":["collector"],"subject_claim":"azp","attributes":{"tenant":"acme"},"bytes_per_second":"unlimited","keys_url":"http://127.77.0.1:901/keys"}]}}},{"path":["balancing"],"old":null,"new":{"policy":"least_requests","hash_on":"source","hash_load_limit":150,"drain_linger":"35s","slow_start":"0s","prefer_local_zone":false,"local_zone_min_percent":50,"panic_threshold":40,"fair_share":false,"circuit_breaker":{"max_in_flight":0,"failures":5},"rebalance":{"automatic":true,"percent_per_second":2,"delay":"10s","grace":"30s","close_tcp":true}}},{"path":["health"],"old":null,"new":{"check":"tcp","service":"http","path":"/health","interval":"500ms","timeout":"400ms","silence_timeout":"20s","healthy_after":2,"unhealthy_after":2}},{"path":["retry"],"old":null,"new":{"budget_percent":20,"minimum_per_second":10}},{"path":["services"],"old":null,"new":{"http":{"protocol":"auto","tls":{"enabled":false},"headers":{"set":{"Authorization":{"secret":"(not shown)"},"X-Licence":{"secret":"(not shown)"},"X-Region":"eu-west","X-Scope-OrgID":{"token_attribute":"tenant"}},"remove":["Cookie"],"health_checks":false},"compression":"gzip"}}},{"secret":"access.tokens.issuers.provider.proxy","old":null,"new":"991a0448797c801c"},{"secret":"services.http.headers.set.Authorization","old":null,"new":"1000893d32c9e6a4"},{"secret":"services.http.headers.set.X-Licence","old":null,"new":"962d17261c6e77c7"}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (28, 1381, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"discovered"},{"path":["type"],"old":null,"new":"pool"},{"path":["port"],"old":null,"new":8081},{"path":["enabled"],"old":null,"new":true},{"path":["tls"],"old":null,"new":{"enabled":false}},{"path":["directors"],"old":null,"new":[]},{"path":["access"],"old":null,"new":{"restriction":{"enabled":false,"sources":[]},"deny":[],"tokens":{"enabled":false,"issuers":[]}}},{"path":["balancing"],"old":null,"new":{"policy":"least_requests","hash_on":"source","hash_load_limit":150,"drain_linger":"35s","slow_start":"0s","prefer_local_zone":false,"local_zone_min_percent":50,"panic_threshold":50,"fair_share":false,"circuit_breaker":{"max_in_flight":0,"failures":5},"rebalance":{"automatic":true,"percent_per_second":2,"delay":"10s","grace":"30s","close_tcp":false}}},{"path":["health"],"old":null,"new":{"check":"tcp","service":"http","port":907,"path":"/health","interval":"500ms","timeout":"400ms","silence_timeout":"10s","healthy_after":2,"unhealthy_after":2}},{"path":["retry"],"old":null,"new":{"budget_percent":20,"minimum_per_second":10}},{"path":["services"],"old":null,"new":{}},{"path":["discover"],"old":null,"new":{"dns":"collectors.test","services":{"http":901},"refresh":"30s","slow_start":"10s","resolvers":["127.0.0.1:953"]}}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (30, 691, NULL, '{"format":1,"fields":[{"path":["tokens","eaa721c8f26ae93102c3e3a97779b891","name"],"old":"acme","new":"acme.old-eaa721c8"},{"path":["tokens","eaa721c8f26ae93102c3e3a97779b891","expires"],"old":"never","new":"2027-01-10T03:22:47.602Z"},{"path":["tokens","5e73f85789edb5f37ea2359d9109e71d"],"old":null,"new":{"name":"acme","sources":[],"listeners":[],"expires":"never","revoked":false,"attributes":{"site":"Hall 7","tenant":"acme"},"bytes_per_second":"10MiB"}}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (31, 1463, NULL, '{"format":1,"fields":[{"path":["name"],"old":null,"new":"samplers"},{"path":["type"],"old":null,"new":"pool"},{"path":["port"],"old":null,"new":8081},{"path":["enabled"],"old":null,"new":true},{"path":["tls"],"old":null,"new":{"enabled":false}},{"path":["directors"],"old":null,"new":[{"name":"t-1","address":"127.77.0.1","weight":100,"services":{"http":901},"enabled":true}]},{"path":["access"],"old":null,"new":{"restriction":{"enabled":false,"sources":[]},"deny":[],"tokens":{"enabled":false,"issuers":[]}}},{"path":["balancing"],"old":null,"new":{"policy":"consistent_hash","hash_on":"trace_id","hash_load_limit":150,"drain_linger":"20s","slow_start":"0s","prefer_local_zone":false,"local_zone_min_percent":50,"panic_threshold":50,"fair_share":false,"circuit_breaker":{"max_in_flight":0,"failures":5},"rebalance":{"automatic":true,"percent_per_second":2,"delay":"10s","grace":"30s","close_tcp":false}}},{"path":["health"],"old":null,"new":{"check":"none","service":"http","path":"/health","interval":"500ms","timeout":"400ms","silence_timeout":"10s","healthy_after":2,"unhealthy_after":2}},{"path":["retry"],"old":null,"new":{"budget_percent":20,"minimum_per_second":10}},{"path":["services"],"old":null,"new":{"http":{"protocol":"auto","tls":{"enabled":false},"path_prefix":"/otlp","host":"director","traces":{"export_size":"8MiB","part_size":"1MiB","gzip":true}}}}]}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (32, 284, NULL, '{"format":1,"fields":[{"path":["access","deny"],"added":["127.0.0.3","198.51.100.10-198.51.100.20","2001:db8:bad::/48"],"removed":[],"moved":[],"order":[]}],"kind":"CLUSTER","key":"pool","created":1799551357428}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (34, 247, NULL, '{"format":1,"fields":[{"path":["attributes","site"],"old":null,"new":"Hall 9"}],"kind":"TOKEN","key":"6a2d841cde83e6b158d762d7420e8b8a","created":1799551337291}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (36, 380, NULL, '{"format":1,"fields":[{"path":["balancing","panic_threshold"],"old":40,"new":50},{"path":["balancing","fair_share"],"old":false,"new":true},{"path":["balancing","rebalance","close_tcp"],"old":true,"new":false}],"kind":"CLUSTER","key":"pool","created":1799551357428}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (33, 15906, 'access.restriction.enabled: false → true; access.restriction.sources: +10.0.0.0/24, +10.0.1.0/24, +10.0.2.0/24, +10.0.3.0/24, +10.0.4.0/24 and 495 more; access.restriction.sources: +10.0.5.0/24, +10.0.6.0/24, +10.0.7.0/24, +10.0.8.0/24, +10.0.9.0/24, +10.0.10.0/24, +10.0.11.0/24, +10.0.12.0/24, +10.0.13.0/24, +10.0.14.0/24, +10.0.15.0/24, +10.0.16.0/24, +10.0.17.0/24, +10.0.18.0/24, +10.0.19.0/24, +10.0.20.0/24, +10.0.21.0/24, +10.0.22.0/24, +10.0.23.0/24, +10.0.24.0/24, +10.0.25.0/24, +10.0.26.0/24, +10.0.27.0/24, +10.0.28.0/24, +10.0.29.0/24, +10.0.30.0/24, +10.0.31.0/24, +10.0.32.0/24, +10.0.33.0/24, +10.0.34.0/24, +10.0.35.0/24, +10.0.36.0/24, +10.0.37.0/24, +10.0.38.0/24, +10.0.39.0/24, +10.0.40.0/24, +10.0.41.0/24, +10.0.42.0/24, +10.0.43.0/24, +10.0.44.0/24, +10.0.45.0/24, +10.0.46.0/24, +10.0.47.0/24, +10.0.48.0/24, +10.0.49.0/24, +10.0.50.0/24, +10.0.51.0/24, +10.0.52.0/24, +10.0.53.0/24, +10.0.54.0/24, +10.0.55.0/24, +10.0.56.0/24, +10.0.57.0/24, +10.0.58.0/24, +10.0.59.0/24, +10.0.60.0/24, +10.0.61.0/24, +10.0.62.0/24, +10.0.63.0/24, +10.0.64.0/24, +10.0.65.0/24, +10.0.66.0/24, +10.0.67.0/24, +10.0.68.0/24, +10.0.69.0/24, +10.0.70.0/24, +10.0.71.0/24, +10.0.72.0/24, +10.0.73.0/24, +10.0.74.0/24, +10.0.75.0/24, +10.0.76.0/24, +10.0.77.0/24, +10.0.78.0/24, +10.0.79.0/24, +10.0.80.0/24, +10.0.81.0/24, +10.0.82.0/24, +10.0.83.0/24, +10.0.84.0/24, +10.0.85.0/24, +10.0.86.0/24, +10.0.87.0/24, +10.0.88.0/24, +10.0.89.0/24, +10.0.90.0/24, +10.0.91.0/24, +10.0.92.0/24, +10.0.93.0/24, +10.0.94.0/24, +10.0.95.0/24, +10.0.96.0/24, +10.0.97.0/24, +10.0.98.0/24, +10.0.99.0/24, +10.0.100.0/24, +10.0.101.0/24, +10.0.102.0/24, +10.0.103.0/24, +10.0.104.0/24, +10.0.105.0/24, +10.0.106.0/24, +10.0.107.0/24, +10.0.108.0/24, +10.0.109.0/24, +10.0.110.0/24, +10.0.111.0/24, +10.0.112.0/24, +10.0.113.0/24, +10.0.114.0/24, +10.0.115.0/24, +10.0.116.0/24, +10.0.117.0/24, +10.0.118.0/24, +10.0.119.0/24, +10.0.120.0/24, +10.0.121.0/24, +10.0.122.0/24, +10.0.123.0/24, +10.0.124.0/24, +10.0.125.0/24, +10.0.126.0/24, +10.0.127.0/24, +10.0.128.0/24, +10.0.129.0/24, +10.0.130.0/24, +10.0.131.0/24, +10.0.132.0/24, +10.0.133.0/24, +10.0.134.0/24, +10.0.135.0/24, +10.0.136.0/24, +10.0.137.0/24, +10.0.138.0/24, +10.0.139.0/24, +10.0.140.0/24, +10.0.141.0/24, +10.0.142.0/24, +10.0.143.0/24, +10.0.144.0/24, +10.0.145.0/24, +10.0.146.0/24, +10.0.147.0/24, +10.0.148.0/24, +10.0.149.0/24, +10.0.150.0/24, +10.0.151.0/24, +10.0.152.0/24, +10.0.153.0/24, +10.0.154.0/24, +10.0.155.0/24, +10.0.156.0/24, +10.0.157.0/24, +10.0.158.0/24, +10.0.159.0/24, +10.0.160.0/24, +10.0.161.0/24, +10.0.162.0/24, +10.0.163.0/24, +10.0.164.0/24, +10.0.165.0/24, +10.0.166.0/24, +10.0.167.0/24, +10.0.168.0/24, +10.0.169.0/24, +10.0.170.0/24, +10.0.171.0/24, +10.0.172.0/24, +10.0.173.0/24, +10.0.174.0/24, +10.0.175.0/24, +10.0.176.0/24, +10.0.177.0/24, +10.0.178.0/24, +10.0.179.0/24, +10.0.180.0/24, +10.0.181.0/24, +10.0.182.0/24, +10.0.183.0/24, +10.0.184.0/24, +10.0.185.0/24, +10.0.186.0/24, +10.0.187.0/24, +10.0.188.0/24, +10.0.189.0/24, +10.0.190.0/24, +10.0.191.0/24, +10.0.192.0/24, +10.0.193.0/24, +10.0.194.0/24, +10.0.195.0/24, +10.0.196.0/24, +10.0.197.0/24, +10.0.198.0/24, +10.0.199.0/24, +10.0.200.0/24, +10.0.201.0/24, +10.0.202.0/24, +10.0.203.0/24, +10.0.204.0/24, +10.0.205.0/24, +10.0.206.0/24, +10.0.207.0/24, +10.0.208.0/24, +10.0.209.0/24, +10.0.210.0/24, +10.0.211.0/24, +10.0.212.0/24, +10.0.213.0/24, +10.0.214.0/24, +10.0.215.0/24, +10.0.216.0/24, +10.0.217.0/24, +10.0.218.0/24, +10.0.219.0/24, +10.0.220.0/24, +10.0.221.0/24, +10.0.222.0/24, +10.0.223.0/24, +10.0.224.0/24, +10.0.225.0/24, +10.0.226.0/24, +10.0.227.0/24, +10.0.228.0/24, +10.0.229.0/24, +10.0.230.0/24, +10.0.231.0/24, +10.0.232.0/24, +10.0.233.0/24, +10.0.234.0/24, +10.0.235.0/24, +10.0.236.0/24, +10.0.237.0/24, +10.0.238.0/24, +10.0.239.0/24, +10.0.240.0/24, +10.0.241.0/24, +10.0.242.0/24, +10.0.243.0/24, +10.0.244.0/24, +10.0.245.0/24, +10.0.246.0/24, +10.0.247.0/24, +10.0.248.0/24, +10.0.249.0/24, +10.1.0.0/24, +10.1.1.0/24, +10.1.2.0/24, +10.1.3.0/24, +10.1.4.0/24, +10.1.5.0/24, +10.1.6.0/24, +10.1.7.0/24, +10.1.8.0/24, +10.1.9.0/24, +10.1.10.0/24, +10.1.11.0/24, +10.1.12.0/24, +10.1.13.0/24, +10.1.14.0/24, +10.1.15.0/24, +10.1.16.0/24, +10.1.17.0/24, +10.1.18.0/24, +10.1.19.0/24, +10.1.20.0/24, +10.1.21.0/24, +10.1.22.0/24, +10.1.23.0/24, +10.1.24.0/24, +10.1.25.0/24, +10.1.26.0/24, +10.1.27.0/24, +10.1.28.0/24, +10.1.29.0/24, +10.1.30.0/24, +10.1.31.0/24, +10.1.32.0/24, +10.1.33.0/24, +10.1.34.0/24, +10.1.35.0/24, +10.1.36.0/24, +10.1.37.0/24, +10.1.38.0/24, +10.1.39.0/24, +10.1.40.0/24, +10.1.41.0/24, +10.1.42.0/24, +10.1.43.0/24, +10.1.44.0/24, +10.1.45.0/24, +10.1.46.0/24, +10.1.47.0/24, +10.1.48.0/24, +10.1.49.0/24, +10.1.50.0/24, +10.1.51.0/24, +10.1.52.0/24, +10.1.53.0/24, +10.1.54.0/24, +10.1.55.0/24, +10.1.56.0/24, +10.1.57.0/24, +10.1.58.0/24, +10.1.59.0/24, +10.1.60.0/24, +10.1.61.0/24, +10.1.62.0/24, +10.1.63.0/24, +10.1.64.0/24, +10.1.65.0/24, +10.1.66.0/24, +10.1.67.0/24, +10.1.68.0/24, +10.1.69.0/24, +10.1.70.0/24, +10.1.71.0/24, +10.1.72.0/24, +10.1.73.0/24, +10.1.74.0/24, +10.1.75.0/24, +10.1.76.0/24, +10.1.77.0/24, +10.1.78.0/24, +10.1.79.0/24, +10.1.80.0/24, +10.1.81.0/24, +10.1.82.0/24, +10.1.83.0/24, +10.1.84.0/24, +10.1.85.0/24, +10.1.86.0/24, +10.1.87.0/24, +10.1.88.0/24, +10.1.89.0/24, +10.1.90.0/24, +10.1.91.0/24, +10.1.92.0/24, +10.1.93.0/24, +10.1.94.0/24, +10.1.95.0/24, +10.1.96.0/24, +10.1.97.0/24, +10.1.98.0/24, +10.1.99.0/24, +10.1.100.0/24, +10.1.101.0/24, +10.1.102.0/24, +10.1.103.0/24, +10.1.104.0/24, +10.1.105.0/24, +10.1.106.0/24, +10.1.107.0/24, +10.1.108.0/24, +10.1.109.0/24, +10.1.110.0/24, +10.1.111.0/24, +10.1.112.0/24, +10.1.113.0/24, +10.1.114.0/24, +10.1.115.0/24, +10.1.116.0/24, +10.1.117.0/24, +10.1.118.0/24, +10.1.119.0/24, +10.1.120.0/24, +10.1.121.0/24, +10.1.122.0/24, +10.1.123.0/24, +10.1.124.0/24, +10.1.125.0/24, +10.1.126.0/24, +10.1.127.0/24, +10.1.128.0/24, +10.1.129.0/24, +10.1.130.0/24, +10.1.131.0/24, +10.1.132.0/24, +10.1.133.0/24, +10.1.134.0/24, +10.1.135.0/24, +10.1.136.0/24, +10.1.137.0/24, +10.1.138.0/24, +10.1.139.0/24, +10.1.140.0/24, +10.1.141.0/24, +10.1.142.0/24, +10.1.143.0/24, +10.1.144.0/24, +10.1.145.0/24, +10.1.146.0/24, +10.1.147.0/24, +10.1.148.0/24, +10.1.149.0/24, +10.1.150.0/24, +10.1.151.0/24, +10.1.152.0/24, +10.1.153.0/24, +10.1.154.0/24, +10.1.155.0/24, +10.1.156.0/24, +10.1.157.0/24, +10.1.158.0/24, +10.1.159.0/24, +10.1.160.0/24, +10.1.161.0/24, +10.1.162.0/24, +10.1.163.0/24, +10.1.164.0/24, +10.1.165.0/24, +10.1.166.0/24, +10.1.167.0/24, +10.1.168.0/24, +10.1.169.0/24, +10.1.170.0/24, +10.1.171.0/24, +10.1.172.0/24, +10.1.173.0/24, +10.1.174.0/24, +10.1.175.0/24, +10.1.176.0/24, +10.1.177.0/24, +10.1.178.0/24, +10.1.179.0/24, +10.1.180.0/24, +10.1.181.0/24, +10.1.182.0/24, +10.1.183.0/24, +10.1.184.0/24, +10.1.185.0/24, +10.1.186.0/24, +10.1.187.0/24, +10.1.188.0/24, +10.1.189.0/24, +10.1.190.0/24, +10.1.191.0/24, +10.1.192.0/24, +10.1.193.0/24, +10.1.194.0/24, +10.1.195.0/24, +10.1.196.0/24, +10.1.197.0/24, +10.1.198.0/24, +10.1.199.0/24, +10.1.200.0/24, +10.1.201.0/24, +10.1.202.0/24, +10.1.203.0/24, +10.1.204.0/24, +10.1.205.0/24, +10.1.206.0/24, +10.1.207.0/24, +10.1.208.0/24, +10.1.209.0/24, +10.1.210.0/24, +10.1.211.0/24, +10.1.212.0/24, +10.1.213.0/24, +10.1.214.0/24, +10.1.215.0/24, +10.1.216.0/24, +10.1.217.0/24, +10.1.218.0/24, +10.1.219.0/24, +10.1.220.0/24, +10.1.221.0/24, +10.1.222.0/24, +10.1.223.0/24, +10.1.224.0/24, +10.1.225.0/24, +10.1.226.0/24, +10.1.227.0/24, +10.1.228.0/24, +10.1.229.0/24, +10.1.230.0/24, +10.1.231.0/24, +10.1.232.0/24, +10.1.233.0/24, +10.1.234.0/24, +10.1.235.0/24, +10.1.236.0/24, +10.1.237.0/24, +10.1.238.0/24, +10.1.239.0/24, +10.1.240.0/24, +10.1.241.0/24, +10.1.242.0/24, +10.1.243.0/24, +10.1.244.0/24, +10.1.245.0/24, +10.1.246.0/24, +10.1.247.0/24, +10.1.248.0/24, +10.1.249.0/24', '{"format":1,"fields":[{"path":["access","restriction","enabled"],"old":false,"new":true},{"path":["access","restriction","sources"],"added":["10.0.0.0/24","10.0.1.0/24","10.0.2.0/24","10.0.3.0/24","10.0.4.0/24","10.0.5.0/24","10.0.6.0/24","10.0.7.0/24","10.0.8.0/24","10.0.9.0/24","10.0.10.0/24","10.0.11.0/24","10.0.12.0/24","10.0.13.0/24","10.0.14.0/24","10.0.15.0/24","10.0.16.0/24","10.0.17.0/24","10.0.18.0/24","10.0.19.0/24","10.0.20.0/24","10.0.21.0/24","10.0.22.0/24","10.0.23.0/24","10.0.24.0/24","10.0.25.0/24","10.0.26.0/24","10.0.27.0/24","10.0.28.0/24","10.0.29.0/24","10.0.30.0/24","10.0.31.0/24","10.0.32.0/24","10.0.33.0/24","10.0.34.0/24","10.0.35.0/24","10.0.36.0/24","10.0.37.0/24","10.0.38.0/24","10.0.39.0/24","10.0.40.0/24","10.0.41.0/24","10.0.42.0/24","10.0.43.0/24","10.0.44.0/24","10.0.45.0/24","10.0.46.0/24","10.0.47.0/24","10.0.48.0/24","10.0.49.0/24","10.0.50.0/24","10.0.51.0/24","10.0.52.0/24","10.0.53.0/24","10.0.54.0/24","10.0.55.0/24","10.0.56.0/24","10.0.57.0/24","10.0.58.0/24","10.0.59.0/24","10.0.60.0/24","10.0.61.0/24","10.0.62.0/24","10.0.63.0/24","10.0.64.0/24","10.0.65.0/24","10.0.66.0/24","10.0.67.0/24","10.0.68.0/24","10.0.69.0/24","10.0.70.0/24","10.0.71.0/24","10.0.72.0/24","10.0.73.0/24","10.0.74.0/24","10.0.75.0/24","10.0.76.0/24","10.0.77.0/24","10.0.78.0/24","10.0.79.0/24","10.0.80.0/24","10.0.81.0/24","10.0.82.0/24","10.0.83.0/24","10.0.84.0/24","10.0.85.0/24","10.0.86.0/24","10.0.87.0/24","10.0.88.0/24","10.0.89.0/24","10.0.90.0/24","10.0.91.0/24","10.0.92.0/24","10.0.93.0/24","10.0.94.0/24","10.0.95.0/24","10.0.96.0/24","10.0.97.0/24","10.0.98.0/24","10.0.99.0/24","10.0.100.0/24","10.0.101.0/24","10.0.102.0/24","10.0.103.0/24","10.0.104.0/24","10.0.105.0/24","10.0.106.0/24","10.0.107.0/24","10.0.108.0/24","10.0.109.0/24","10.0.110.0/24","10.0.111.0/24","10.0.112.0/24","10.0.113.0/24","10.0.114.0/24","10.0.115.0/24","10.0.116.0/24","10.0.117.0/24","10.0.118.0/24","10.0.119.0/24","10.0.120.0/24","10.0.121.0/24","10.0.122.0/24","10.0.123.0/24","10.0.124.0/24","10.0.125.0/24","10.0.126.0/24","10.0.127.0/24","10.0.128.0/24","10.0.129.0/24","10.0.130.0/24","10.0.131.0/24","10.0.132.0/24","10.0.133.0/24","10.0.134.0/24","10.0.135.0/24","10.0.136.0/24","10.0.137.0/24","10.0.138.0/24","10.0.139.0/24","10.0.140.0/24","10.0.141.0/24","10.0.142.0/24","10.0.143.0/24","10.0.144.0/24","10.0.145.0/24","10.0.146.0/24","10.0.147.0/24","10.0.148.0/24","10.0.149.0/24","10.0.150.0/24","10.0.151.0/24","10.0.152.0/24","10.0.153.0/24","10.0.154.0/24","10.0.155.0/24","10.0.156.0/24","10.0.157.0/24","10.0.158.0/24","10.0.159.0/24","10.0.160.0/24","10.0.161.0/24","10.0.162.0/24","10.0.163.0/24","10.0.164.0/24","10.0.165.0/24","10.0.166.0/24","10.0.167.0/24","10.0.168.0/24","10.0.169.0/24","10.0.170.0/24","10.0.171.0/24","10.0.172.0/24","10.0.173.0/24","10.0.174.0/24","10.0.175.0/24","10.0.176.0/24","10.0.177.0/24","10.0.178.0/24","10.0.179.0/24","10.0.180.0/24","10.0.181.0/24","10.0.182.0/24","10.0.183.0/24","10.0.184.0/24","10.0.185.0/24","10.0.186.0/24","10.0.187.0/24","10.0.188.0/24","10.0.189.0/24","10.0.190.0/24","10.0.191.0/24","10.0.192.0/24","10.0.193.0/24","10.0.194.0/24","10.0.195.0/24","10.0.196.0/24","10.0.197.0/24","10.0.198.0/24","10.0.199.0/24","10.0.200.0/24","10.0.201.0/24","10.0.202.0/24","10.0.203.0/24","10.0.204.0/24","10.0.205.0/24","10.0.206.0/24","10.0.207.0/24","10.0.208.0/24","10.0.209.0/24","10.0.210.0/24","10.0.211.0/24","10.0.212.0/24","10.0.213.0/24","10.0.214.0/24","10.0.215.0/24","10.0.216.0/24","10.0.217.0/24","10.0.218.0/24","10.0.219.0/24","10.0.220.0/24","10.0.221.0/24","10.0.222.0/24","10.0.223.0/24","10.0.224.0/24","10.0.225.0/24","10.0.226.0/24","10.0.227.0/24","10.0.228.0/24","10.0.229.0/24","10.0.230.0/24","10.0.231.0/24","10.0.232.0/24","10.0.233.0/24","10.0.234.0/24","10.0.235.0/24","10.0.236.0/24","10.0.237.0/24","10.0.238.0/24","10.0.239.0/24","10.0.240.0/24","10.0.241.0/24","10.0.242.0/24","10.0.243.0/24","10.0.244.0/24","10.0.245.0/24","10.0.246.0/24","10.0.247.0/24","10.0.248.0/24","10.0.249.0/24","10.1.0.0/24","10.1.1.0/24","10.1.2.0/24","10.1.3.0/24","10.1.4.0/24","10.1.5.0/24","10.1.6.0/24","10.1.7.0/24","10.1.8.0/24","10.1.9.0/24","10.1.10.0/24","10.1.11.0/24","10.1.12.0/24","10.1.13.0/24","10.1.14.0/24","10.1.15.0/24","10.1.16.0/24","10.1.17.0/24","10.1.18.0/24","10.1.19.0/24","10.1.20.0/24","10.1.21.0/24","10.1.22.0/24","10.1.23.0/24","10.1.24.0/24","10.1.25.0/24","10.1.26.0/24","10.1.27.0/24","10.1.28.0/24","10.1.29.0/24","10.1.30.0/24","10.1.31.0/24","10.1.32.0/24","10.1.33.0/24","10.1.34.0/24","10.1.35.0/24","10.1.36.0/24","10.1.37.0/24","10.1.38.0/24","10.1.39.0/24","10.1.40.0/24","10.1.41.0/24","10.1.42.0/24","10.1.43.0/24","10.1.44.0/24","10.1.45.0/24","10.1.46.0/24","10.1.47.0/24","10.1.48.0/24","10.1.49.0/24","10.1.50.0/24","10.1.51.0/24","10.1.52.0/24","10.1.53.0/24","10.1.54.0/24","10.1.55.0/24","10.1.56.0/24","10.1.57.0/24","10.1.58.0/24","10.1.59.0/24","10.1.60.0/24","10.1.61.0/24","10.1.62.0/24","10.1.63.0/24","10.1.64.0/24","10.1.65.0/24","10.1.66.0/24","10.1.67.0/24","10.1.68.0/24","10.1.69.0/24","10.1.70.0/24","10.1.71.0/24","10.1.72.0/24","10.1.73.0/24","10.1.74.0/24","10.1.75.0/24","10.1.76.0/24","10.1.77.0/24","10.1.78.0/24","10.1.79.0/24","10.1.80.0/24","10.1.81.0/24","10.1.82.0/24","10.1.83.0/24","10.1.84.0/24","10.1.85.0/24","10.1.86.0/24","10.1.87.0/24","10.1.88.0/24","10.1.89.0/24","10.1.90.0/24","10.1.91.0/24","10.1.92.0/24","10.1.93.0/24","10.1.94.0/24","10.1.95.0/24","10.1.96.0/24","10.1.97.0/24","10.1.98.0/24","10.1.99.0/24","10.1.100.0/24","10.1.101.0/24","10.1.102.0/24","10.1.103.0/24","10.1.104.0/24","10.1.105.0/24","10.1.106.0/24","10.1.107.0/24","10.1.108.0/24","10.1.109.0/24","10.1.110.0/24","10.1.111.0/24","10.1.112.0/24","10.1.113.0/24","10.1.114.0/24","10.1.115.0/24","10.1.116.0/24","10.1.117.0/24","10.1.118.0/24","10.1.119.0/24","10.1.120.0/24","10.1.121.0/24","10.1.122.0/24","10.1.123.0/24","10.1.124.0/24","10.1.125.0/24","10.1.126.0/24","10.1.127.0/24","10.1.128.0/24","10.1.129.0/24","10.1.130.0/24","10.1.131.0/24","10.1.132.0/24","10.1.133.0/24","10.1.134.0/24","10.1.135.0/24","10.1.136.0/24","10.1.137.0/24","10.1.138.0/24","10.1.139.0/24","10.1.140.0/24","10.1.141.0/24","10.1.142.0/24","10.1.143.0/24","10.1.144.0/24","10.1.145.0/24","10.1.146.0/24","10.1.147.0/24","10.1.148.0/24","10.1.149.0/24","10.1.150.0/24","10.1.151.0/24","10.1.152.0/24","10.1.153.0/24","10.1.154.0/24","10.1.155.0/24","10.1.156.0/24","10.1.157.0/24","10.1.158.0/24","10.1.159.0/24","10.1.160.0/24","10.1.161.0/24","10.1.162.0/24","10.1.163.0/24","10.1.164.0/24","10.1.165.0/24","10.1.166.0/24","10.1.167.0/24","10.1.168.0/24","10.1.169.0/24","10.1.170.0/24","10.1.171.0/24","10.1.172.0/24","10.1.173.0/24","10.1.174.0/24","10.1.175.0/24","10.1.176.0/24","10.1.177.0/24","10.1.178.0/24","10.1.179.0/24","10.1.180.0/24","10.1.181.0/24","10.1.182.0/24","10.1.183.0/24","10.1.184.0/24","10.1.185.0/24","10.1.186.0/24","10.1.187.0/24","10.1.188.0/24","10.1.189.0/24","10.1.190.0/24","10.1.191.0/24","10.1.192.0/24","10.1.193.0/24","10.1.194.0/24","10.1.195.0/24","10.1.196.0/24","10.1.197.0/24","10.1.198.0/24","10.1.199.0/24","10.1.200.0/24","10.1.201.0/24","10.1.202.0/24","10.1.203.0/24","10.1.204.0/24","10.1.205.0/24","10.1.206.0/24","10.1.207.0/24","10.1.208.0/24","10.1.209.0/24","10.1.210.0/24","10.1.211.0/24","10.1.212.0/24","10.1.213.0/24","10.1.214.0/24","10.1.215.0/24","10.1.216.0/24","10.1.217.0/24","10.1.218.0/24","10.1.219.0/24","10.1.220.0/24","10.1.221.0/24","10.1.222.0/24","10.1.223.0/24","10.1.224.0/24","10.1.225.0/24","10.1.226.0/24","10.1.227.0/24","10.1.228.0/24","10.1.229.0/24","10.1.230.0/24","10.1.231.0/24","10.1.232.0/24","10.1.233.0/24","10.1.234.0/24","10.1.235.0/24","10.1.236.0/24","10.1.237.0/24","10.1.238.0/24","10.1.239.0/24","10.1.240.0/24","10.1.241.0/24","10.1.242.0/24","10.1.243.0/24","10.1.244.0/24","10.1.245.0/24","10.1.246.0/24","10.1.247.0/24","10.1.248.0/24","10.1.249.0/24"],"removed":[],"moved":[],"order":[]}],"kind":"CLUSTER","key":"samplers","created":1799551369637}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (35, 153, NULL, '{"format":1,"fields":[{"path":["type"],"old":"firewall","new":"router"}],"kind":"DEVICE","key":"firewall","created":1799551350692}');
INSERT INTO public.activity_detail (id, text_length, description, changes) VALUES (37, 341, NULL, '{"format":1,"fields":[{"path":["balancing","policy"],"old":"least_requests","new":"consistent_hash"},{"path":["balancing","hash_on"],"old":"source","new":"resource:service.name"}],"kind":"CLUSTER","key":"discovered","created":1799551361861}');

INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-1', NULL, 4, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-2', NULL, 5, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-3', NULL, 6, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-1', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-2', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-3', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('spare', NULL, 8, '');

INSERT INTO public.authority (name, certificate, sealed_key) VALUES ('estate', '-----BEGIN CERTIFICATE-----
MIIBuzCCAWCgAwIBAgIPa97BFgIhgjyTIyj/3hQXMAoGCCqGSM49BAMCMDwxOjA4
BgNVBAMMMVVzaGVyIGVzdGF0ZSAyZjhkMmE4MC1jNWRkLTQwYzUtOWFlNS0wNGM1
MGFiOWFjY2IwHhcNMjcwMTEwMDMwODU2WhcNMzcwMTA5MDMxMzU2WjA8MTowOAYD
VQQDDDFVc2hlciBlc3RhdGUgMmY4ZDJhODAtYzVkZC00MGM1LTlhZTUtMDRjNTBh
YjlhY2NiMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE7yBgdz7ujRKitQ4dZEM5
k2fscriyr4K6tAT20CSD0LhAswrGHk5B6HK7DyrTpYokU8uyKRI1yrpx14V36ToR
86NFMEMwHQYDVR0OBBYEFPb8ndATECBBKMB1OcCn0K8UVETkMBIGA1UdEwEB/wQI
MAYBAf8CAQAwDgYDVR0PAQH/BAQDAgEGMAoGCCqGSM49BAMCA0kAMEYCIQCPBdGa
3tTkBezUBVoGeCXcOk8vTN3fjcXmx/DC/ozQQAIhAPfkZiFlTwrRsc0WxqFXXNan
1gGbn4V1AadU1h88WxZv
-----END CERTIFICATE-----
', 'AUDAqK59awDAgd3wC/adVSBbu+eL4DCr54DKANIIfJy5QP9rOms7u3Evy32sJHFgFAiN633znsfpmjerMR7fbdRq50dSm3Rh9GGsLD/4g6OEfOTb5yJ97MLm2eT4AHdZ');
INSERT INTO public.authority (name, certificate, sealed_key) VALUES ('cluster-managed', '-----BEGIN CERTIFICATE-----
MIIBgzCCASmgAwIBAgIQAO0o85KPigK2Oez7kLjeyDAKBggqhkjOPQQDAjAgMR4w
HAYDVQQDDBVVc2hlciBjbHVzdGVyIG1hbmFnZWQwHhcNMjcwMTEwMDMxMzM5WhcN
MzcwMTA5MDMxODM5WjAgMR4wHAYDVQQDDBVVc2hlciBjbHVzdGVyIG1hbmFnZWQw
WTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAQI4LjflmcBJB3JSEWPQBZw9W1HFwU5
pyEU/jRMXpTQtaMmdQzdP4m5QAYclO6Rs+XV4j94xuckGXLJToRR5f3po0UwQzAd
BgNVHQ4EFgQUmUx2ecljT/xYc8U5LD7OmQnOZZIwEgYDVR0TAQH/BAgwBgEB/wIB
ADAOBgNVHQ8BAf8EBAMCAQYwCgYIKoZIzj0EAwIDSAAwRQIgQlSHqF6P9hw8tZ9t
xuK0LWFGL3zrbuLZjHLzR9jp6+MCIQDwaTMTMXLHUHECmzhVj4IY+W4S3kw8iFlc
Xr3pFCULjA==
-----END CERTIFICATE-----
', 'AbiIIDPvfmGnzG0DlBNEPDCHypGLqBvF0LZeAf4XJw8xKSc6gtFvdif/94lGevHkxt5vyCeyXdJOyMsDkmyVlM4Yr7PWQuLJJdgLwJQrAvurbiUAznB+FqHNbxrDcPyD');

INSERT INTO public.closure (token, gateway, connections) VALUES ('670a82afb2c23339b59676e89c3a2d1b', 'edge 28b842c6', 0);
INSERT INTO public.closure (token, gateway, connections) VALUES ('2aef70f58b6709403bd5742421556163', 'edge 28b842c6', 0);

INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('managed', 'MANAGED', 8081, 1, 0, 1, '', '', '', 1, '["127.0.0.1","192.0.2.10-192.0.2.20","2001:db8::/32"]', 1, '{"configuration":1,"balancing":{"policy":"round_robin"},"health":{"check":"http","service":"http","path":"/health","interval":"500ms","timeout":"5s","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":10,"minimum_per_second":10}}', 1, 1799551116542, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('self-managed', 'SELF_MANAGED', 8081, 1, 0, 1, '-----BEGIN CERTIFICATE-----
MIIBhjCCASygAwIBAgIUEdZx4lNlZ0jA+L20mRvcy+LcrPowCgYIKoZIzj0EAwIw
DzENMAsGA1UEAwwEbWVzaDAgFw0yNzAxMTAwMzE4MzlaGA8yMTI2MTIxNzAzMTgz
OVowDzENMAsGA1UEAwwEbWVzaDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABMMe
3RzqrnCUUznorFtvQgzsLUx/DMa9ytpymAZDBtuSh0soZSZ25jo1ZONXHbcj9FFp
VNGpWFFbiT/v1nb43GOjZDBiMB0GA1UdDgQWBBSlqrdxTTV5ZqcZHR4afDdunHfS
VTAfBgNVHSMEGDAWgBSlqrdxTTV5ZqcZHR4afDdunHfSVTAPBgNVHRMBAf8EBTAD
AQH/MA8GA1UdEQQIMAaHBH8AAAEwCgYIKoZIzj0EAwIDSAAwRQIgLbAi3H5P53E4
3vvAh6w6qAKOFIRbarRkWq9EvLd5NPQCIQDftBxQlmKGOu+CURDhNV/GAOu5Xx8h
67C8FbdGWhlAnw==
-----END CERTIFICATE-----
', '', 'AecWpV4FhfcSHR1hX8ixOItzcy0Q9oVn6cDdOnKtQ8BUsGXH+gaDqlxAK3KS5g855SNbYhek/0QDMpOSzzgb0WsDB+8qyNjfCz5WmDr7xNjSEZNkpFNji8YGVHFUBv6n7xQitaWepEcO6OGcZZchsPmMhzri03ELCt0gC8tIaAgtb3G1kYKlHgSrCPpihfcV6DJx70srIGJZRefvvgrAE5QpNVZzu3ln5+BJETsDOhv2YXbtmqdH3F8BsIHpy164xxtu/smKprzc6hveSo0tPQTtPRFGWuHC+qCVVHAoZ366+qdLIxLwMTwEAc+vtzGNPja3IPNgnq2/xGnZirppmf9dNqYP0MdauasDYEYB', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"least_requests"},"health":{"check":"tcp","service":"http","path":"/health","interval":"2s","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"update":{"mode":"auto","method":"schedule","version":"1.0.0","cron":"0 2 * * SUN-THU","interval":"30s","drain_timeout":"1m","health_timeout":"5m","soak":"1m"}}', 1, 1799551121585, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('samplers', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 1, '["10.0.0.0/24","10.0.1.0/24","10.0.2.0/24","10.0.3.0/24","10.0.4.0/24","10.0.5.0/24","10.0.6.0/24","10.0.7.0/24","10.0.8.0/24","10.0.9.0/24","10.0.10.0/24","10.0.11.0/24","10.0.12.0/24","10.0.13.0/24","10.0.14.0/24","10.0.15.0/24","10.0.16.0/24","10.0.17.0/24","10.0.18.0/24","10.0.19.0/24","10.0.20.0/24","10.0.21.0/24","10.0.22.0/24","10.0.23.0/24","10.0.24.0/24","10.0.25.0/24","10.0.26.0/24","10.0.27.0/24","10.0.28.0/24","10.0.29.0/24","10.0.30.0/24","10.0.31.0/24","10.0.32.0/24","10.0.33.0/24","10.0.34.0/24","10.0.35.0/24","10.0.36.0/24","10.0.37.0/24","10.0.38.0/24","10.0.39.0/24","10.0.40.0/24","10.0.41.0/24","10.0.42.0/24","10.0.43.0/24","10.0.44.0/24","10.0.45.0/24","10.0.46.0/24","10.0.47.0/24","10.0.48.0/24","10.0.49.0/24","10.0.50.0/24","10.0.51.0/24","10.0.52.0/24","10.0.53.0/24","10.0.54.0/24","10.0.55.0/24","10.0.56.0/24","10.0.57.0/24","10.0.58.0/24","10.0.59.0/24","10.0.60.0/24","10.0.61.0/24","10.0.62.0/24","10.0.63.0/24","10.0.64.0/24","10.0.65.0/24","10.0.66.0/24","10.0.67.0/24","10.0.68.0/24","10.0.69.0/24","10.0.70.0/24","10.0.71.0/24","10.0.72.0/24","10.0.73.0/24","10.0.74.0/24","10.0.75.0/24","10.0.76.0/24","10.0.77.0/24","10.0.78.0/24","10.0.79.0/24","10.0.80.0/24","10.0.81.0/24","10.0.82.0/24","10.0.83.0/24","10.0.84.0/24","10.0.85.0/24","10.0.86.0/24","10.0.87.0/24","10.0.88.0/24","10.0.89.0/24","10.0.90.0/24","10.0.91.0/24","10.0.92.0/24","10.0.93.0/24","10.0.94.0/24","10.0.95.0/24","10.0.96.0/24","10.0.97.0/24","10.0.98.0/24","10.0.99.0/24","10.0.100.0/24","10.0.101.0/24","10.0.102.0/24","10.0.103.0/24","10.0.104.0/24","10.0.105.0/24","10.0.106.0/24","10.0.107.0/24","10.0.108.0/24","10.0.109.0/24","10.0.110.0/24","10.0.111.0/24","10.0.112.0/24","10.0.113.0/24","10.0.114.0/24","10.0.115.0/24","10.0.116.0/24","10.0.117.0/24","10.0.118.0/24","10.0.119.0/24","10.0.120.0/24","10.0.121.0/24","10.0.122.0/24","10.0.123.0/24","10.0.124.0/24","10.0.125.0/24","10.0.126.0/24","10.0.127.0/24","10.0.128.0/24","10.0.129.0/24","10.0.130.0/24","10.0.131.0/24","10.0.132.0/24","10.0.133.0/24","10.0.134.0/24","10.0.135.0/24","10.0.136.0/24","10.0.137.0/24","10.0.138.0/24","10.0.139.0/24","10.0.140.0/24","10.0.141.0/24","10.0.142.0/24","10.0.143.0/24","10.0.144.0/24","10.0.145.0/24","10.0.146.0/24","10.0.147.0/24","10.0.148.0/24","10.0.149.0/24","10.0.150.0/24","10.0.151.0/24","10.0.152.0/24","10.0.153.0/24","10.0.154.0/24","10.0.155.0/24","10.0.156.0/24","10.0.157.0/24","10.0.158.0/24","10.0.159.0/24","10.0.160.0/24","10.0.161.0/24","10.0.162.0/24","10.0.163.0/24","10.0.164.0/24","10.0.165.0/24","10.0.166.0/24","10.0.167.0/24","10.0.168.0/24","10.0.169.0/24","10.0.170.0/24","10.0.171.0/24","10.0.172.0/24","10.0.173.0/24","10.0.174.0/24","10.0.175.0/24","10.0.176.0/24","10.0.177.0/24","10.0.178.0/24","10.0.179.0/24","10.0.180.0/24","10.0.181.0/24","10.0.182.0/24","10.0.183.0/24","10.0.184.0/24","10.0.185.0/24","10.0.186.0/24","10.0.187.0/24","10.0.188.0/24","10.0.189.0/24","10.0.190.0/24","10.0.191.0/24","10.0.192.0/24","10.0.193.0/24","10.0.194.0/24","10.0.195.0/24","10.0.196.0/24","10.0.197.0/24","10.0.198.0/24","10.0.199.0/24","10.0.200.0/24","10.0.201.0/24","10.0.202.0/24","10.0.203.0/24","10.0.204.0/24","10.0.205.0/24","10.0.206.0/24","10.0.207.0/24","10.0.208.0/24","10.0.209.0/24","10.0.210.0/24","10.0.211.0/24","10.0.212.0/24","10.0.213.0/24","10.0.214.0/24","10.0.215.0/24","10.0.216.0/24","10.0.217.0/24","10.0.218.0/24","10.0.219.0/24","10.0.220.0/24","10.0.221.0/24","10.0.222.0/24","10.0.223.0/24","10.0.224.0/24","10.0.225.0/24","10.0.226.0/24","10.0.227.0/24","10.0.228.0/24","10.0.229.0/24","10.0.230.0/24","10.0.231.0/24","10.0.232.0/24","10.0.233.0/24","10.0.234.0/24","10.0.235.0/24","10.0.236.0/24","10.0.237.0/24","10.0.238.0/24","10.0.239.0/24","10.0.240.0/24","10.0.241.0/24","10.0.242.0/24","10.0.243.0/24","10.0.244.0/24","10.0.245.0/24","10.0.246.0/24","10.0.247.0/24","10.0.248.0/24","10.0.249.0/24","10.1.0.0/24","10.1.1.0/24","10.1.2.0/24","10.1.3.0/24","10.1.4.0/24","10.1.5.0/24","10.1.6.0/24","10.1.7.0/24","10.1.8.0/24","10.1.9.0/24","10.1.10.0/24","10.1.11.0/24","10.1.12.0/24","10.1.13.0/24","10.1.14.0/24","10.1.15.0/24","10.1.16.0/24","10.1.17.0/24","10.1.18.0/24","10.1.19.0/24","10.1.20.0/24","10.1.21.0/24","10.1.22.0/24","10.1.23.0/24","10.1.24.0/24","10.1.25.0/24","10.1.26.0/24","10.1.27.0/24","10.1.28.0/24","10.1.29.0/24","10.1.30.0/24","10.1.31.0/24","10.1.32.0/24","10.1.33.0/24","10.1.34.0/24","10.1.35.0/24","10.1.36.0/24","10.1.37.0/24","10.1.38.0/24","10.1.39.0/24","10.1.40.0/24","10.1.41.0/24","10.1.42.0/24","10.1.43.0/24","10.1.44.0/24","10.1.45.0/24","10.1.46.0/24","10.1.47.0/24","10.1.48.0/24","10.1.49.0/24","10.1.50.0/24","10.1.51.0/24","10.1.52.0/24","10.1.53.0/24","10.1.54.0/24","10.1.55.0/24","10.1.56.0/24","10.1.57.0/24","10.1.58.0/24","10.1.59.0/24","10.1.60.0/24","10.1.61.0/24","10.1.62.0/24","10.1.63.0/24","10.1.64.0/24","10.1.65.0/24","10.1.66.0/24","10.1.67.0/24","10.1.68.0/24","10.1.69.0/24","10.1.70.0/24","10.1.71.0/24","10.1.72.0/24","10.1.73.0/24","10.1.74.0/24","10.1.75.0/24","10.1.76.0/24","10.1.77.0/24","10.1.78.0/24","10.1.79.0/24","10.1.80.0/24","10.1.81.0/24","10.1.82.0/24","10.1.83.0/24","10.1.84.0/24","10.1.85.0/24","10.1.86.0/24","10.1.87.0/24","10.1.88.0/24","10.1.89.0/24","10.1.90.0/24","10.1.91.0/24","10.1.92.0/24","10.1.93.0/24","10.1.94.0/24","10.1.95.0/24","10.1.96.0/24","10.1.97.0/24","10.1.98.0/24","10.1.99.0/24","10.1.100.0/24","10.1.101.0/24","10.1.102.0/24","10.1.103.0/24","10.1.104.0/24","10.1.105.0/24","10.1.106.0/24","10.1.107.0/24","10.1.108.0/24","10.1.109.0/24","10.1.110.0/24","10.1.111.0/24","10.1.112.0/24","10.1.113.0/24","10.1.114.0/24","10.1.115.0/24","10.1.116.0/24","10.1.117.0/24","10.1.118.0/24","10.1.119.0/24","10.1.120.0/24","10.1.121.0/24","10.1.122.0/24","10.1.123.0/24","10.1.124.0/24","10.1.125.0/24","10.1.126.0/24","10.1.127.0/24","10.1.128.0/24","10.1.129.0/24","10.1.130.0/24","10.1.131.0/24","10.1.132.0/24","10.1.133.0/24","10.1.134.0/24","10.1.135.0/24","10.1.136.0/24","10.1.137.0/24","10.1.138.0/24","10.1.139.0/24","10.1.140.0/24","10.1.141.0/24","10.1.142.0/24","10.1.143.0/24","10.1.144.0/24","10.1.145.0/24","10.1.146.0/24","10.1.147.0/24","10.1.148.0/24","10.1.149.0/24","10.1.150.0/24","10.1.151.0/24","10.1.152.0/24","10.1.153.0/24","10.1.154.0/24","10.1.155.0/24","10.1.156.0/24","10.1.157.0/24","10.1.158.0/24","10.1.159.0/24","10.1.160.0/24","10.1.161.0/24","10.1.162.0/24","10.1.163.0/24","10.1.164.0/24","10.1.165.0/24","10.1.166.0/24","10.1.167.0/24","10.1.168.0/24","10.1.169.0/24","10.1.170.0/24","10.1.171.0/24","10.1.172.0/24","10.1.173.0/24","10.1.174.0/24","10.1.175.0/24","10.1.176.0/24","10.1.177.0/24","10.1.178.0/24","10.1.179.0/24","10.1.180.0/24","10.1.181.0/24","10.1.182.0/24","10.1.183.0/24","10.1.184.0/24","10.1.185.0/24","10.1.186.0/24","10.1.187.0/24","10.1.188.0/24","10.1.189.0/24","10.1.190.0/24","10.1.191.0/24","10.1.192.0/24","10.1.193.0/24","10.1.194.0/24","10.1.195.0/24","10.1.196.0/24","10.1.197.0/24","10.1.198.0/24","10.1.199.0/24","10.1.200.0/24","10.1.201.0/24","10.1.202.0/24","10.1.203.0/24","10.1.204.0/24","10.1.205.0/24","10.1.206.0/24","10.1.207.0/24","10.1.208.0/24","10.1.209.0/24","10.1.210.0/24","10.1.211.0/24","10.1.212.0/24","10.1.213.0/24","10.1.214.0/24","10.1.215.0/24","10.1.216.0/24","10.1.217.0/24","10.1.218.0/24","10.1.219.0/24","10.1.220.0/24","10.1.221.0/24","10.1.222.0/24","10.1.223.0/24","10.1.224.0/24","10.1.225.0/24","10.1.226.0/24","10.1.227.0/24","10.1.228.0/24","10.1.229.0/24","10.1.230.0/24","10.1.231.0/24","10.1.232.0/24","10.1.233.0/24","10.1.234.0/24","10.1.235.0/24","10.1.236.0/24","10.1.237.0/24","10.1.238.0/24","10.1.239.0/24","10.1.240.0/24","10.1.241.0/24","10.1.242.0/24","10.1.243.0/24","10.1.244.0/24","10.1.245.0/24","10.1.246.0/24","10.1.247.0/24","10.1.248.0/24","10.1.249.0/24"]', 0, '{"configuration":1,"balancing":{"policy":"consistent_hash","hash_on":"trace_id","drain_linger":"20s"},"health":{"check":"none","service":"http","path":"/health","interval":"500ms","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"services":{"http":{"protocol":"auto","tls":{"enabled":false},"path_prefix":"/otlp","host":"director","traces":{"export_size":"8MiB","part_size":"1MiB","gzip":true}}},"pool":true}', 2, 1799551369637, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('pool', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 1, '["::-::fffe:ffff:ffff","0.0.0.0-127.0.0.2","127.0.0.4-198.51.100.9","198.51.100.21-255.255.255.255","::1:0:0:0-2001:db8:bac:ffff:ffff:ffff:ffff:ffff","2001:db8:bae::-ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff"]', 1, '{"configuration":1,"balancing":{"policy":"least_requests","fair_share":true},"health":{"check":"tcp","service":"http","path":"/health","interval":"500ms","timeout":"400ms","silence_timeout":"20s","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"services":{"http":{"protocol":"auto","tls":{"enabled":false},"headers":{"set":{"Authorization":{"secret":"AW5EThh6loyL+hwj6pMnYFBlGhmVEUmdT5P3L6AoWJllkgmAzPwzrlnHNDYyiqH+xeO76Q7wrsrqAyK9meGOuNBqfg=="},"X-Licence":{"secret":"AUBe8h14EZw4DS8vmrAi3XY6nrxlkHbgCNmLDttm7jCvHJOu8hY8pu1LNtKbp3J5HHw1+oph9enEoAQPXg=="},"X-Region":"eu-west","X-Scope-OrgID":{"token_attribute":"tenant"}},"remove":["Cookie"],"health_checks":false},"compression":"gzip"}},"issuers":[{"name":"pods","issuer":"kubernetes","audience":"usher","subjects":["sa:acme:*","sa:shop:agent"],"attributes":{"site":"Hall 7","tenant":{"claim":"/kubernetes.io/namespace"}},"bytes_per_second":"5MiB","keys_url":"http://127.77.0.1:901/keys"},{"name":"provider","issuer":"https://127.77.0.1:901/realm","audience":"telemetry","subjects":["*"],"attributes":{"tenant":"partners"},"bytes_per_second":"unlimited","ca":"-----BEGIN CERTIFICATE-----\nMIIBjTCCATKgAwIBAgIUEBwD58Fz0siBhadjb1/zR7uy+vswCgYIKoZIzj0EAwIw\nEjEQMA4GA1UEAwwHY29udHJvbDAgFw0yNzAxMTAwMzEzMDdaGA8yMTI2MTIxNzAz\nMTMwN1owEjEQMA4GA1UEAwwHY29udHJvbDBZMBMGByqGSM49AgEGCCqGSM49AwEH\nA0IABKywTVq1yK+VcnIlwUG/w3L8anUJY+nOY5B7WIGmAUVEnsTCtX1rSdeWVCFa\nVQV/hDegvfCyqTXr+PLAZ8wKA6GjZDBiMB0GA1UdDgQWBBRQ9wpThNLQdfJV+g1a\nLvY13V6iRzAfBgNVHSMEGDAWgBRQ9wpThNLQdfJV+g1aLvY13V6iRzAPBgNVHRMB\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBH8AAAEwCgYIKoZIzj0EAwIDSQAwRgIhAJMH\nBbIOwptoefixgIW52eMnZhQjP0OJzR+etOd/+F2iAiEAsmsQQurGmN4SPseVr4aT\n3Ss/DJ0cAXQH4ntyRmMkxyg=\n-----END CERTIFICATE-----\n","proxy":"http://01296e9ad322190db1dbc1d27e45041d3928d70c7323466c21781a3b8d7e229d5ce028f09b0c0cdfc46dc70a6a883c1a5a091b85d52e65aa596218eb95c0d40de0a5c1912f52d59ee3c39d741298a69625537381fcb784@127.77.0.3:908"},{"name":"clients","issuer":"cognito","audience":"agents","audience_claim":"client_id","subjects":["collector"],"subject_claim":"azp","attributes":{"tenant":"acme"},"bytes_per_second":"unlimited","keys_url":"http://127.77.0.1:901/keys"}],"access":{"restriction":{"enabled":false,"sources":[]},"deny":["127.0.0.3","198.51.100.10-198.51.100.20","2001:db8:bad::/48"]},"pool":true}', 3, 1799551357428, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('discovered', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"consistent_hash","hash_on":"resource:service.name"},"health":{"check":"tcp","service":"http","port":907,"path":"/health","interval":"500ms","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"discover":{"dns":"collectors.test","services":{"http":901},"refresh":"30s","slow_start":"10s","resolvers":["127.0.0.1:953"]},"pool":true}', 2, 1799551361861, '', NULL);

INSERT INTO public.cluster_override (cluster, enabled, revision) VALUES ('disabled', 0, 2);

INSERT INTO public.cluster_update (cluster, state) VALUES ('self-managed', '{"settings":"{mode=auto, method=schedule, version=1.0.0, cron=0 2 * * SUN-THU, interval=30s, time_zone=UTC, drain_timeout=1m, health_timeout=5m, soak=1m, canary=0, allow_version_skip=false}","version":"1.0.0","since":1799551129009,"by_gateway":{"edge":"{mode=auto, method=schedule, version=1.0.0, cron=0 2 * * SUN-THU, interval=30s, time_zone=UTC, drain_timeout=1m, health_timeout=5m, soak=1m, canary=0, allow_version_skip=false}"},"replaced":[""],"reached":false,"suspended_because":"","queued":null,"holder":"","epoch":0,"term":0,"expires":0,"reach":0}');
INSERT INTO public.cluster_update (cluster, state) VALUES ('managed', '{"settings":"","version":"","since":0,"by_gateway":{},"replaced":[],"reached":false,"suspended_because":"1.1.0 was started by hand","queued":null,"holder":"","epoch":1,"term":1799551309598,"expires":0,"reach":0}');

INSERT INTO public.counter (kind, value) VALUES ('store', 6735679063488648);
INSERT INTO public.counter (kind, value) VALUES ('rollouts', 15);
INSERT INTO public.counter (kind, value) VALUES ('closures', 2);
INSERT INTO public.counter (kind, value) VALUES ('assignments', 9);
INSERT INTO public.counter (kind, value) VALUES ('directors', 25);
INSERT INTO public.counter (kind, value) VALUES ('tokens', 8);
INSERT INTO public.counter (kind, value) VALUES ('devices', 3);
INSERT INTO public.counter (kind, value) VALUES ('activity', 37);
INSERT INTO public.counter (kind, value) VALUES ('clusters', 18);

INSERT INTO public.device (name, type, director, cluster, revision, created, address) VALUES ('switch', 'Schalter für Büro 7', 'spare', NULL, 1, 1799551351250, NULL);
INSERT INTO public.device (name, type, director, cluster, revision, created, address) VALUES ('firewall', 'router', NULL, 'managed', 2, 1799551350692, NULL);

INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-1', 'MANAGED', '127.77.0.1', 911, '{"http":901}', 1, NULL, 0, 1, 1799550937854, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-2', 'MANAGED', '127.77.0.1', 913, '{"http":901}', 1, NULL, 0, 1, 1799550943043, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-3', 'MANAGED', '127.77.0.1', 915, '{"http":901}', 1, NULL, 0, 1, 1799550944814, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-1', 'SELF_MANAGED', '127.77.0.1', 917, '{"http":901}', 1, NULL, 0, 1, 1799550947294, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-2', 'SELF_MANAGED', '127.77.0.1', 919, '{"http":901}', 1, NULL, 0, 1, 1799550950294, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-3', 'SELF_MANAGED', '127.77.0.1', 921, '{"http":901}', 1, NULL, 0, 1, 1799550953565, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('spare', 'MANAGED', '', 0, '{}', 0, NULL, 0, 2, 1799551345134, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('p-1', 'SELF_MANAGED', '127.77.0.1', 0, '{"http":901}', 1, NULL, 0, 1, 1799551357428, '{"description":"Rack 7","pool":true}');
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('t-1', 'SELF_MANAGED', '127.77.0.1', 0, '{"http":901}', 1, NULL, 0, 1, 1799551369637, '{"pool":true}');

INSERT INTO public.drain (director, user_name, deadline, forced, created) VALUES ('m-1', 'ci@example.com', 1799551353324, 0, 1799551352317);

INSERT INTO public.drain_command (director, given, process, activity) VALUES ('m-1', 1799551352317, 'b9f0a59d-a8b3-4c5c-8fa4-f712dacbc9b4', 26);

INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-3', 'sha256:86c2d94886564292154ed9709f9ed64da3851ec2f0428b324624c77dcab9d49f', 1799551084771, 'sha256:d0a303d71575e070708d8e7ee1297f4208dbc389720aabb1b35077c20396d61b');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-1', 'sha256:7cd5c7760349a88dc966fe4c914c0b485a875e821fb2c1dd95924203af9c4ffb', 1799551085413, 'sha256:2a89afa6ae0cefbf85dbf6b728738c0c322323c47de2c49aa1f5ebaf81d1ab2b');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-2', 'sha256:b1291fb832d0621abedfedaef1a0eaea37440df6db2c6ef900f964ea5d82d97e', 1799551075167, 'sha256:2b951a8ad52603fdab84bb15e02c471fe42143a9aaf5ab0817197f91c08bf3ab');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-3', 'sha256:ef4a9511f82dd99a9d26e46cf78a0cb142040d70b571f0ce09600bd65cbe44f0', 1799551085652, 'sha256:25eb55a901e75e85bb2b81da43fefd5c040da155b339902ee9057e936315ced1');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-1', 'sha256:a4d2d6f5bd4b300e708cc5c89c6985e8100fff706172477c7041d6e55b19c775', 1799551086946, 'sha256:c0f95a3c368ddff65ea6801ee72f48c9e76792499d60363d016aedc6c022a80f');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-2', 'sha256:dbed5c56eb0fca7b250e75b365b6bdb46a5fced7736bfab59f33eedc52567f5d', 1799551084433, 'sha256:ebf2e26ebcf214b8a351b89b1d225977ddd1f9b2d285b33cd5cf2555184950e0');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('spare', 'sha256:1cb6a45c12d355212a29314255f2c2ee18f616af4f3f1de2b4bea65138aefee4', 0, 'nobody');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('deleted', NULL, 1, 'nobody');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('p-1', NULL, 0, 'nobody');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('t-1', NULL, 0, 'nobody');

INSERT INTO public.estate (id, name, epoch) VALUES (1, '2f8d2a80-c5dd-40c5-9ae5-04c50ab9accb', 1);

INSERT INTO public.first_user (id, password_hash) VALUES (1, '$argon2id$v=19$m=7168,t=5,p=1$7utWO/iAKWpeGTA3vb+A7Q$fiHies20X0/LxUXvyeM5a4XFrwBz7HyhFofJf+qcByg');

INSERT INTO public.gateway (name, seen, carried, address, settings_level) VALUES ('edge cca0a432', 1799550864838, '', '127.0.0.1:8482', 9);
INSERT INTO public.gateway (name, seen, carried, address, settings_level) VALUES ('edge 28b842c6', 1799551457897, '', '127.0.0.1:8482', 9);

INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('directors', 'edge cca0a432', 1799550842733, '{"sequence":0,"replaced":false,"drains":{},"loads":{},"figures":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('lockout answers', 'edge cca0a432', 1799550844213, '{}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('sidecars', 'edge da1fcff7', 1799551427569, '2152766922587
m-2 17197f91c08bf3ab 417362dedf6572d8 127.0.0.1 127.0.0.1
m-1 016aedc6c022a80f 5414fae604d97a8c 127.0.0.1 127.0.0.1
m-3 b35077c20396d61b 355a0719219e82f4 127.0.0.1 127.0.0.1
s-3 e9057e936315ced1 63030f6c8d65c1d4 127.0.0.1 127.0.0.1
s-2 d5cf2555184950e0 4f039eb7a90b23ad 127.0.0.1 127.0.0.1
s-1 a1f5ebaf81d1ab2b 2ba101965678c010 127.0.0.1 127.0.0.1
');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('verdict', 'edge cca0a432', 1799550864592, '{"stopped":true,"findings":[],"listeners":[]}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('senders', 'edge cca0a432', 1799550864624, '{"top":[],"silent":[],"silent_counts":{},"tenants":[]}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('map', 'edge cca0a432', 1799550864639, '{"listeners":[{"name":"agents","senders":0,"serves_devices":false,"load":0.0,"links":[],"idle_routes":["declared","disabled","pool","managed"],"branches":[]}],"down_directors":["d-1","d-2","d-3","x-1","x-2","x-3"]}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('15m', 'edge cca0a432', 1799550864668, '{"end":0,"listeners":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('1d', 'edge cca0a432', 1799550864696, '{"end":0,"listeners":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('lockout answers', 'edge 28b842c6', 1799551448721, '{}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('soak managed', 'edge 28b842c6', 1799551334409, '{"step":"","traffic":{"requests":0,"errors":0,"other_requests":0,"other_errors":0,"ejected":false,"services":{}},"healthy":false,"failing_ms":0,"ports":{},"closed_ms":0,"repeats_soak":false,"early":false}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('reach', 'edge 28b842c6', 1799551453880, '');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('senders', 'edge 28b842c6', 1799551455866, '{"top":[],"silent":[],"silent_counts":{},"tenants":[]}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('map', 'edge 28b842c6', 1799551455868, '{"listeners":[{"name":"agents","senders":0,"serves_devices":false,"load":0.1,"links":[{"kind":"route","cluster":"managed","per_second":{"bytes":0.0,"requests":0.0,"messages":0.0,"connections":0.0},"delivered":{"bytes":0.0,"requests":0.0,"messages":0.0,"connections":0.0},"load":0.03,"stands_in_for":null},{"kind":"route","cluster":"disabled","per_second":{"bytes":0.0,"requests":0.0,"messages":0.0,"connections":0.0},"delivered":{"bytes":0.0,"requests":0.0,"messages":0.0,"connections":0.0},"load":0.07,"stands_in_for":null}],"idle_routes":["declared","pool"],"branches":[{"kind":"refused","cluster":"managed","unit":"requests","per_second":0.0,"amount":2,"bytes":0,"senders":{"127.0.0.1":2}},{"kind":"refused","cluster":"disabled","unit":"requests","per_second":0.0,"amount":4,"bytes":0,"senders":{"127.0.0.1":4}}]}],"down_directors":[]}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('15m', 'edge 28b842c6', 1799551455886, '{"end":0,"listeners":{"agents":{"179955137":[1.0,0.0,1.0,0.0,0.0,0.0,0.0,0.0,0.0,0.0,0.0,0.0],"179955140":[2.0,0.0,0.0,0.0,0.0,0.0,0.0,0.0,2.0,0.0,0.0,0.0],"179955141":[3.467,0.0,0.0,0.0,0.0,0.0,0.0,0.0,3.467,0.0,0.0,0.0],"179955142":[0.533,0.0,0.0,0.0,0.0,0.0,0.0,0.0,0.533,0.0,0.0,0.0]}}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('1d', 'edge 28b842c6', 1799551455893, '{"end":0,"listeners":{"agents":{"2999252":[7.0,0.0,1.0,0.0,0.0,0.0,0.0,0.0,6.0,0.0,0.0,0.0]}}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('day-25', 'edge 28b842c6', 1799551455877, '{"step":3749065,"traffic":"c:managed 1 0 311296 311296 1 1 0\n"}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('directors', 'edge 28b842c6', 1799551457364, '{"sequence":99,"replaced":false,"drains":{"m-1":1799551353324},"loads":{"m-1":{"in_flight":0,"incomplete":false},"m-2":{"in_flight":0,"incomplete":false},"m-3":{"in_flight":0,"incomplete":false}},"figures":{"m-1":{"eligible":false,"health":"healthy","reason":"answered 127.77.0.1:901","requests":0,"failures":0,"faults":0,"answers":{"http":{"requests":0,"unanswered":0,"waiting":0,"faults":0,"refusals":0}},"messages":0,"carriers":0},"m-2":{"eligible":true,"health":"healthy","reason":"answered 127.77.0.1:901","requests":1,"failures":0,"faults":0,"answers":{"http":{"requests":1,"unanswered":0,"waiting":0,"faults":0,"refusals":0}},"messages":0,"carriers":0},"m-3":{"eligible":true,"health":"healthy","reason":"answered 127.77.0.1:901","requests":0,"failures":0,"faults":0,"answers":{"http":{"requests":0,"unanswered":0,"waiting":0,"faults":0,"refusals":0}},"messages":0,"carriers":0}}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('verdict', 'edge 28b842c6', 1799551455819, '{"stopped":true,"findings":[],"listeners":[]}');

INSERT INTO public.gateway_report (gateway, written, report) VALUES ('edge cca0a432', 1799550864376, '{"version":"0.7.0-SNAPSHOT","started_at":"2027-01-10T03:14:14.061Z","failed_checks":["listeners_bound","not_shutting_down"],"reload_problem":null,"listeners":[{"name":"agents","protocol":"http","address":"127.0.0.1:8080","routes":[{"match":["path_prefix: /declared"],"target":{"cluster":"declared","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /disabled"],"target":{"cluster":"disabled","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /pool"],"target":{"cluster":"pool","service":"http","cluster_exists":false},"fallback":null,"copy_to":null,"token_waived":false},{"match":[],"target":{"cluster":"managed","service":"http","cluster_exists":false},"fallback":null,"copy_to":null,"token_waived":false}],"route_count":4,"written_routes":[{"cluster":"declared","cluster_of":null,"service":"http","host":null,"example_path":"/declared/v1/logs","conditions":[],"token":"as_cluster"},{"cluster":"disabled","cluster_of":null,"service":"http","host":null,"example_path":"/disabled/v1/logs","conditions":[],"token":"as_cluster"},{"cluster":"pool","cluster_of":null,"service":"http","host":null,"example_path":"/pool/v1/logs","conditions":[],"token":"as_cluster"},{"cluster":"managed","cluster_of":null,"service":"http","host":null,"example_path":"/v1/logs","conditions":[],"token":"as_cluster"}],"certificates":[],"connections":0,"requests":0,"messages":null,"ledger":null,"copies":[],"refusals":{}}],"spools":[],"verdict":{"state":"directors_out","severity":"warning","text":"3 of 3 Directors of declared are out: no new deliveries"}}');
INSERT INTO public.gateway_report (gateway, written, report) VALUES ('edge 28b842c6', 1799551430840, '{"version":"0.7.0-SNAPSHOT","started_at":"2027-01-10T03:15:20.469Z","failed_checks":[],"reload_problem":null,"listeners":[{"name":"agents","protocol":"http","address":"127.0.0.1:8080","routes":[{"match":["path_prefix: /declared"],"target":{"cluster":"declared","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /disabled"],"target":{"cluster":"disabled","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /pool"],"target":{"cluster":"pool","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":[],"target":{"cluster":"managed","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false}],"route_count":4,"written_routes":[{"cluster":"declared","cluster_of":null,"service":"http","host":null,"example_path":"/declared/v1/logs","conditions":[],"token":"as_cluster"},{"cluster":"disabled","cluster_of":null,"service":"http","host":null,"example_path":"/disabled/v1/logs","conditions":[],"token":"as_cluster"},{"cluster":"pool","cluster_of":null,"service":"http","host":null,"example_path":"/pool/v1/logs","conditions":[],"token":"as_cluster"},{"cluster":"managed","cluster_of":null,"service":"http","host":null,"example_path":"/v1/logs","conditions":[],"token":"as_cluster"}],"certificates":[],"connections":0,"requests":7,"messages":null,"ledger":null,"copies":[],"refusals":{"cluster_disabled":4,"token_revoked":2}}],"spools":[],"verdict":{"state":"refusing","severity":"error","text":"senders to agents (cluster managed) had a revoked token: refused 2 requests in the last minute"}}');

INSERT INTO public.gateway_traffic (step, gateway, traffic) VALUES (359910275, 'edge 28b842c6', 'c:managed 1 0 0 0 1 1 0
d:m-2 1 0 0 0 1 1 0
');
INSERT INTO public.gateway_traffic (step, gateway, traffic) VALUES (359910276, 'edge 28b842c6', 'c:managed 0 0 311296 311296 1 0 0
d:m-2 0 0 311296 311296 1 0 0
');

INSERT INTO public.incident (id, ended, amount, content) VALUES ('d52d9758-1', 1799551415277, 4, '{"id":"d52d9758-1","gateway":"edge","kind":"refusal","started_at":"2027-01-10T03:23:25.403Z","ended_at":"2027-01-10T03:23:35.277Z","listener":"agents","clusters":["disabled"],"director":null,"quote":null,"code":"cluster_disabled","cause":"the cluster disabled was disabled, so agents refused its senders","effect":"refused 4 requests","amount":4,"unit":"requests","senders":[{"address":"127.0.0.1","amount":4}]}');
INSERT INTO public.incident (id, ended, amount, content) VALUES ('d52d9758-2', 1799551421199, 2, '{"id":"d52d9758-2","gateway":"edge","kind":"refusal","started_at":"2027-01-10T03:23:37.296Z","ended_at":"2027-01-10T03:23:41.199Z","listener":"agents","clusters":["managed"],"director":null,"quote":null,"code":"token_revoked","cause":"senders to agents (cluster managed) had a revoked token","effect":"refused 2 requests","amount":2,"unit":"requests","senders":[{"address":"127.0.0.1","amount":2}]}');

INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 0, 'm-1', '127.77.0.1', 911, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 1, 'm-2', '127.77.0.1', 913, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 2, 'm-3', '127.77.0.1', 915, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 0, 's-1', '127.77.0.1', 917, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 1, 's-2', '127.77.0.1', 919, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 2, 's-3', '127.77.0.1', 921, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('samplers', 0, 't-1', '127.77.0.1', 1, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('pool', 0, 'p-1', '127.77.0.1', 1, 100, '{"http":901}', '', '{"description":"Rack 7"}');

INSERT INTO public.rollout (cluster, number, record) VALUES ('managed', 1, '{"version":"1.1.0","user":"ci@example.com","drain_timeout":60000,"health_timeout":300000,"soak":0,"canary":0,"allow_version_skip":false,"number":1,"from":"1.0.0","started":1799551307865,"goal":"UPDATE","roll_back_from_step":0,"pause_reason":"","skipped":[],"steps":[{"number":1,"director":"m-1","from":"1.0.0","to":"1.1.0","rollback":false,"started":1799551310060,"state":"DONE","since":1799551318616,"unconfirmed_gateways":[],"problem":"","output":"","services":["http"],"without_traffic":true},{"number":2,"director":"m-2","from":"1.0.0","to":"1.1.0","rollback":false,"started":1799551319367,"state":"DONE","since":1799551325948,"unconfirmed_gateways":[],"problem":"","output":"","services":["http"],"without_traffic":true},{"number":3,"director":"m-3","from":"1.0.0","to":"1.1.0","rollback":false,"started":1799551326352,"state":"DONE","since":1799551333523,"unconfirmed_gateways":[],"problem":"","output":"","services":["http"],"without_traffic":true}],"reason":"","ended":1799551334274}');

INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (1, '0', '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', NULL, 'usher', '2027-01-10 03:13:34.176923', 0, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (2, '1', 'settings level', 'SQL', 'V1__settings_level.sql', 155478272, 'usher', '2027-01-10 03:13:34.436862', 37, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (3, '2', 'drain commands', 'SQL', 'V2__drain_commands.sql', 256457971, 'usher', '2027-01-10 03:13:34.596847', 44, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (4, '3', 'director settings', 'SQL', 'V3__director_settings.sql', -278169586, 'usher', '2027-01-10 03:13:34.747062', 52, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (5, '4', 'gateway reports', 'SQL', 'V4__gateway_reports.sql', -514197707, 'usher', '2027-01-10 03:13:34.906702', 88, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (6, '5', 'cluster growth', 'SQL', 'V5__cluster_growth.sql', 1484198974, 'usher', '2027-01-10 03:13:35.072135', 52, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (7, '6', 'token attributes', 'SQL', 'V6__token_attributes.sql', -1347858348, 'usher', '2027-01-10 03:13:35.204042', 50, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (8, '7', 'token life', 'SQL', 'V7__token_life.sql', -1440898706, 'usher', '2027-01-10 03:13:35.375463', 111, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (9, '8', 'gateway overviews', 'SQL', 'V8__gateway_overviews.sql', -998532405, 'usher', '2027-01-10 03:13:35.564482', 95, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (10, '9', 'incidents', 'SQL', 'V9__incidents.sql', 1411804735, 'usher', '2027-01-10 03:13:35.77219', 73, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (11, '10', 'activity details', 'SQL', 'V10__activity_details.sql', -1146890978, 'usher', '2027-01-10 03:13:35.936512', 50, true);

INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (1, '1', 'estate', 'SQL', 'V1__estate.sql', 1898669510, 'usher', '2027-01-10 03:13:29.610485', 528, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (2, '2', 'activity stands', 'SQL', 'V2__activity_stands.sql', -217246967, 'usher', '2027-01-10 03:13:30.77866', 91, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (3, '3', 'declared clusters', 'SQL', 'V3__declared_clusters.sql', 986843479, 'usher', '2027-01-10 03:13:31.130107', 142, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (4, '4', 'drains', 'SQL', 'V4__drains.sql', 1085580384, 'usher', '2027-01-10 03:13:31.426009', 113, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (5, '5', 'carried', 'SQL', 'V5__carried.sql', -2086725165, 'usher', '2027-01-10 03:13:31.702751', 49, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (6, '6', 'assignments', 'SQL', 'V6__assignments.sql', 1096886349, 'usher', '2027-01-10 03:13:31.929041', 107, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (7, '7', 'gateway address', 'SQL', 'V7__gateway_address.sql', 360280871, 'usher', '2027-01-10 03:13:32.16019', 41, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (8, '8', 'folded names', 'SQL', 'V8__folded_names.sql', -761927824, 'usher', '2027-01-10 03:13:32.288262', 116, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (9, '9', 'which store', 'SQL', 'V9__which_store.sql', 1116314605, 'usher', '2027-01-10 03:13:32.499021', 34, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (10, '10', 'also trusted', 'SQL', 'V10__also_trusted.sql', 824150331, 'usher', '2027-01-10 03:13:32.652228', 40, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (11, '11', 'rollouts', 'SQL', 'V11__rollouts.sql', -218004161, 'usher', '2027-01-10 03:13:32.80176', 127, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (12, '12', 'devices', 'SQL', 'V12__devices.sql', -967245711, 'usher', '2027-01-10 03:13:33.05242', 80, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (13, '13', 'zones', 'SQL', 'V13__zones.sql', -609543023, 'usher', '2027-01-10 03:13:33.267447', 26, true);

INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('670a82afb2c23339b59676e89c3a2d1b', 'managed', 'revoked', 'sha256:1673ed16ceac8bcc46b80ff4e0405988c59c0c8b47f84d7066b7f5174582c706', 1799551338185, 1831087338185, 1799551339721, '[]', '[]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('2aef70f58b6709403bd5742421556163', 'declared', 'leaked', 'sha256:2aef70f58b6709403bd57424215561638408a9bf0350bbad188d964a3f84486b', 1799551341816, NULL, 1799551341816, '[]', '[]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('eaa721c8f26ae93102c3e3a97779b891', 'pool', 'acme.old-eaa721c8', 'sha256:385fdcd1970d65b2adb4602191d9afb77cf772e8431aeee25c9b36b62d410276', 1799551364149, 1799551367602, NULL, '[]', '[]', NULL, '{"site":"Hall 7","tenant":"acme"}', 10485760, '5e73f85789edb5f37ea2359d9109e71d');
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('5e73f85789edb5f37ea2359d9109e71d', 'pool', 'acme', 'sha256:f5100ebbcfc065e52b8ae7f7e410d3d592a445041cb5f7ac0876b04214dadea8', 1799551367602, NULL, NULL, '[]', '[]', NULL, '{"site":"Hall 7","tenant":"acme"}', 10485760, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('46ca2a44b2c02885572ceb622fb46f9c', 'managed', 'valid', 'sha256:08614fbd63596683752953b45aa4339680a860d9bdd69b8fda6ed4d5b31fd31f', 1799551336180, NULL, NULL, '[]', '[]', 1799551385172, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('6a2d841cde83e6b158d762d7420e8b8a', 'managed', 'scoped', 'sha256:815045075d9ea6ed0898b8fc69eb1351dc6d2bbd24e8300d76478c13ba515776', 1799551337291, NULL, NULL, '["agents"]', '["192.0.2.0/24"]', NULL, '{"site":"Hall 9"}', NULL, NULL);

INSERT INTO public.token_traffic (digest, requests, bytes, senders) VALUES ('sha256:08614fbd63596683752953b45aa4339680a860d9bdd69b8fda6ed4d5b31fd31f', 1, 0, '');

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

