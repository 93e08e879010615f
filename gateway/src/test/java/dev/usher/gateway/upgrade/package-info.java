/// Tests of upgrades: the code under test with the files and the programs of the released versions.
@NullMarked
package dev.usher.gateway.upgrade;

import org.jspecify.annotations.NullMarked;
