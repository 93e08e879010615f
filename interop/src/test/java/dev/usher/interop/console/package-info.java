/// Tests of the console in Chromium, against the packaged gateway. They extend `BrowserTestCase`.
@NullMarked
package dev.usher.interop.console;

import org.jspecify.annotations.NullMarked;
