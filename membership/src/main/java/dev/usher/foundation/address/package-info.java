/// Names, hosts and ports as they stand in configuration files and requests, and the process's one resolver of host
/// names, [dev.usher.foundation.address.HostLookup]. Every package may import this one; it imports `time` and `log`.
@NullMarked
package dev.usher.foundation.address;

import org.jspecify.annotations.NullMarked;
