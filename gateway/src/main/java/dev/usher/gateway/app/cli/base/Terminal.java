package dev.usher.gateway.app.cli.base;

import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.text.TextDecoder;
import java.io.ByteArrayInputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Standard input, output and error of a command. *Confined to one thread.*
public final class Terminal {
    private static final int LINE_MAX = 4096;

    private final InputStream in;
    private final PrintWriter out;
    private final PrintWriter err;
    private final @Nullable Console console;

    /// Reads the answers to questions. It looks for no byte order mark, as that would wait for more than `y` and a
    /// line end.
    private final Reader answers;

    /// Creates a terminal of these streams.
    ///
    /// @param console null when no terminal is attached
    public Terminal(InputStream in, PrintWriter out, PrintWriter err, @Nullable Console console) {
        this.in = in;
        this.out = out;
        this.err = err;
        this.console = console;
        this.answers = new InputStreamReader(in, StandardCharsets.UTF_8);
    }

    public static Terminal system() {
        return new Terminal(
                System.in,
                new PrintWriter(System.out, true, StandardCharsets.UTF_8),
                new PrintWriter(System.err, true, StandardCharsets.UTF_8),
                Optional.ofNullable(System.console())
                        .filter(Console::isTerminal)
                        .orElse(null));
    }

    /// A terminal without a console, for input that another program pipes in.
    public static Terminal piped(String in, PrintWriter out, PrintWriter err) {
        return new Terminal(new ByteArrayInputStream(in.getBytes(StandardCharsets.UTF_8)), out, err, null);
    }

    /// The bytes of standard input, which a command decodes as it would those of a file.
    public InputStream in() {
        return in;
    }

    public PrintWriter out() {
        return out;
    }

    public PrintWriter err() {
        return err;
    }

    /// The attached terminal; null if there is none.
    public @Nullable Console console() {
        return console;
    }

    /// Reads a secret from the console, without echo. Without a console, the secret is the first line of the input,
    /// which is decoded like a file of secrets. Returns null at the end of the input.
    public @Nullable String readSecret(String question) throws IOException {
        if (console != null) {
            var typed = console.readPassword("%s", question);
            return typed == null ? null : new String(typed);
        }
        try {
            var secret = readLine(ConfigReader.decode(in));
            if (secret != null) {
                secret.chars().forEach(TextDecoder::checkCharacter);
            }
            return secret;
        } catch (IllegalArgumentException mistake) {
            throw new IOException("standard input: " + mistake.getMessage(), mistake);
        } catch (CharacterCodingException problem) {
            throw new IOException(
                    "standard input: not UTF-8 (expected: text in UTF-8, or in UTF-16 with a byte order mark)",
                    problem);
        }
    }

    /// Prints `question` on standard error, and returns the line that the user answers, or an empty text at the
    /// end of the input.
    public String ask(String question) throws IOException {
        err.print(question);
        err.flush();
        return Objects.requireNonNullElse(readLine(answers), "").strip();
    }

    /// Asks the user `question`, and returns whether the answer is `y` or `yes`.
    public boolean confirms(String question) throws IOException {
        return ask(question + " [y/N] ").matches("(?i)y|yes");
    }

    private static @Nullable String readLine(Reader text) throws IOException {
        var line = new StringBuilder();
        for (var next = text.read(); next != '\n'; next = text.read()) {
            if (next < 0) {
                return line.isEmpty() ? null : line.toString();
            }
            if (line.length() == LINE_MAX) {
                throw new IOException("line of more than " + LINE_MAX + " characters");
            }
            line.append((char) next);
        }
        return line.toString().stripTrailing();
    }
}
