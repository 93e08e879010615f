package dev.usher.gateway.app.cli.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// In the texts, `@` stands for a digest.
class TokenListReaderTest {
    private static final String DIGEST = "7c".repeat(32);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a @ tenant=red env=prod",
                "```csv\nname,digest,tenant,env\na,@,red,prod\n```",
                "a @ tenant=red, env=prod,",
                "a @ tenant=red;env=prod # ours",
                "a\u00a0@ tenant = “red” env='prod'",
                "a\t\t@\ttenant=\"red\" env=prod\t",
                "a\t@\t\"tenant=red, env=prod\"",
                "a, @, tenant=red, env=prod,,",
                "\"a\",\"@\",\"tenant=\"\"red\"\" env=prod\"",
                "name,digest,attributes\na,@,\"tenant=red, env=prod\"",
                "name,digest,tenant,env\na,@,tenant=red,env=prod",
                "NAME  DIGEST  TENANT ENV\na     @ red    prod",
                "\uFEFFsep=;\r\nOur tokens;;;\r\n;;;\r\nTenant;SHA-256;Token name;Env;\r\nred ;@;a;prod;\r\n;;;\r\n",
                "zone\tname\tdigest\ttenant\tenv\n\ta\t@\tred\tprod"
            })
    void anOrdinaryFormActsLikeTheCleanOne(String text) {
        assertThat(read(text))
                .containsExactly(new TokenListReader.Entry("a", DIGEST, Map.of("tenant", "red", "env", "prod")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a @ x=eu,us y=1 | eu,us
            a @ x=cn=a,ou=b, y=1 | cn=a,ou=b
            a @ x=YQ==,y=1 | YQ==
            a @ x="a, y=b" y=1 | a, y=b
            a @ x=o'brien#2 y=1 | o'brien#2
            a @ x='"a"' y=1 | "a"
            a,@,x=Acme Corp,y=1 | Acme Corp
            """)
    void aValueStaysWhole(String text, String value) {
        assertThat(read(text).getFirst().attributes()).isEqualTo(Map.of("x", value, "y", "1"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a hunter2\nb @",
                "a @ x=1 hunter2",
                "a @ x=\"hunter2",
                "a @ x= y=hunter2",
                "a @ x=1, x=hunter2",
                "a,@,hunter2",
                "a,@,\"x=hunter2\n\"",
                "name,token\na,@",
                "name,digest,Token\na,@,hunter2",
                "name,digest,sources\na,@,10.0.0.1",
                "name,digest,Status\na,@,revoked",
                "name,digest,Is enabled\na,@,no",
                "name,digest,x,X\na,@,1,2"
            })
    void anUnclearLineIsNamedButNotShown(String text) {
        assertThatThrownBy(() -> read(text)).hasMessageContaining("line 1").hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a @\n#b @", "\n# b @\nname,digest\na,@", "site;name;digest\n\"#N/A\";b;#N/A\nRome;a;@"})
    void aCommentThatCouldBeATokenIsNamedButNotImported(String text) {
        var table = TokenListReader.read(text.replace("@", DIGEST));

        assertThat(table.entries()).map(TokenListReader.Entry::name).containsExactly("a");
        assertThat(table.notes().warnings())
                .singleElement()
                .asString()
                .startsWith("line 2: ")
                .doesNotContain(DIGEST);
    }

    @Test
    void aLineHasALimit() {
        assertThatThrownBy(() -> read("a @ x=" + ",".repeat(20_000))).hasMessageContaining("at most 16384");
    }

    private static List<TokenListReader.Entry> read(String text) {
        return TokenListReader.read(text.replace("@", DIGEST)).entries();
    }
}
