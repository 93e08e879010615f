/// What data plane and rosters observe of Directors, tokens and Devices, for the control plane.
///
/// Provided by data and control.roster, used by control; nothing here decides where traffic goes.
@NullMarked
package dev.usher.gateway.core.status;

import org.jspecify.annotations.NullMarked;
