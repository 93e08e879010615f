package dev.usher.gateway.control.certificate;

import static dev.usher.gateway.testkit.TestCertificates.NOT_AFTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.TestCertificates;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerChainTest {
    private final TestCertificates root = new TestCertificates();
    private final TestCertificates intermediate = new TestCertificates("E5", root, NOT_AFTER);

    @TempDir
    private Path folder = Path.of("");

    @Test
    void theRootComesFromTheChainOrFromTheKnownOnes() {
        var own = root.certificate();

        assertThat(chain(intermediate, own).roots(List.of())).containsExactly(own);
        assertThat(chain(intermediate).roots(List.of(own))).containsExactly(own);
        assertThat(chain(intermediate, own).roots(List.of(own))).containsExactly(own);
        assertThat(new ServerChain(List.of(own)).roots(List.of())).containsExactly(own);
    }

    @Test
    void neitherAnIntermediateNorANamesakeIsTheRoot() {
        var namesake = new TestCertificates().certificate();

        assertThat(chain(intermediate, namesake).roots(List.of(namesake, intermediate.certificate())))
                .isEmpty();
    }

    @Test
    void aCrossSignedRootGivesEachKnownRoot() {
        var older = new TestCertificates();
        var chain = chain(intermediate, older.crossSign(root));
        var both = List.of(root.certificate(), older.certificate());

        assertThat(chain.roots(both)).isEqualTo(both);
        both.forEach(one -> assertThat(chain.roots(List.of(one))).containsExactly(one));
    }

    @Test
    void onlyARenewalUnderTheSameKeysKeepsTheAuthorities() {
        var before = chain(intermediate);

        assertThat(chain(intermediate, root.certificate()).keepsAuthoritiesOf(before))
                .isTrue();
        for (var name : List.of("E5", "E6")) {
            assertThat(chain(new TestCertificates(name, root, NOT_AFTER)).keepsAuthoritiesOf(before))
                    .as(name)
                    .isFalse();
        }
    }

    private ServerChain chain(TestCertificates issuer, X509Certificate... further) {
        var chain = new ArrayList<>(List.of(issuer.issue(folder, "leaf").leaf(), issuer.certificate()));
        chain.addAll(List.of(further));
        return new ServerChain(chain);
    }
}
