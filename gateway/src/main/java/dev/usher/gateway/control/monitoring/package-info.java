/// The metrics of the control plane: conditions, quorum, tokens, certificates and registered Devices. `app` registers
/// each source; they read memory and never wait for the store. Imports `core` and the control plane's
/// read sides, among them the API's. `docs/operate/monitoring.md` lists the metrics and their limits.
@NullMarked
package dev.usher.gateway.control.monitoring;

import org.jspecify.annotations.NullMarked;
