package dev.usher.gateway.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.Base64URL;
import io.vertx.core.json.JsonObject;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// A key of an issuer, which signs whatever a test wants with the JDK alone.
public record JwtSigner(String id, String algorithm, KeyPair pair) {

    /// @param algorithm RS256, ES384 or EdDSA
    public static JwtSigner of(String id, String algorithm) {
        try {
            var generator = KeyPairGenerator.getInstance(
                    Map.of("RS256", "RSA", "ES384", "EC").getOrDefault(algorithm, "Ed25519"));
            if (algorithm.equals("RS256")) {
                generator.initialize(2048);
            }
            return new JwtSigner(id, algorithm, generator.generateKeyPair());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Those of a pod's service account.
    public static JsonObject claims(String issuer, String namespace, long expiresMillis) {
        return JsonObject.of(
                "iss",
                issuer,
                "aud",
                List.of("usher"),
                "sub",
                "sa:" + namespace + ":agent",
                "exp",
                expiresMillis / 1000,
                "kubernetes.io",
                JsonObject.of("namespace", namespace));
    }

    public JWK publicKey() {
        return switch (pair.getPublic()) {
            case RSAPublicKey rsa -> new RSAKey.Builder(rsa).keyID(id).build();
            case ECPublicKey ec -> new ECKey.Builder(Curve.P_384, ec).keyID(id).build();
            default ->
                new OctetKeyPair.Builder(
                                Curve.Ed25519,
                                Base64URL.encode(
                                        Arrays.copyOfRange(pair.getPublic().getEncoded(), 12, 44)))
                        .keyID(id)
                        .build();
        };
    }

    public String keySet() {
        return "{\"keys\": [" + publicKey() + "]}";
    }

    public String sign(JsonObject claims) {
        return sign(JsonObject.of("alg", algorithm, "kid", id).encode(), claims.encode());
    }

    public String sign(String header, String claims) {
        var signed = Base64URL.encode(header) + "." + Base64URL.encode(claims);
        try {
            var signature =
                    Signature.getInstance(Map.of("RS256", "SHA256withRSA", "ES384", "SHA384withECDSAinP1363Format")
                            .getOrDefault(algorithm, "Ed25519"));
            signature.initSign(pair.getPrivate());
            signature.update(signed.getBytes(UTF_8));
            return signed + "." + Base64URL.encode(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
