/// Tests of what the micro-benchmarks allocate.
@NullMarked
package dev.usher.benchmarks.micro;

import org.jspecify.annotations.NullMarked;
