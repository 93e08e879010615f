package dev.usher.gateway.app.process;

import io.vertx.core.json.jackson.JacksonCodec;
import io.vertx.core.spi.JsonFactory;
import io.vertx.core.spi.json.JsonCodec;

/// Makes Vert.x use Jackson without data binding, which is not needed here. Vert.x would search for data
/// binding at every start, and spend 0.2 s of CPU time on it if a library brought it along.
/// Registered under `META-INF/services`.
public final class JacksonCoreJsonFactory implements JsonFactory {

    @Override
    public int order() {
        return Integer.MIN_VALUE;
    }

    @Override
    public JsonCodec codec() {
        return new JacksonCodec();
    }
}
