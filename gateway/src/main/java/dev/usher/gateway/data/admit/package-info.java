/// Decides who is served: [ConnectionAdmission] at the accept, and [Authoriser] for each exchange. Called by the
/// pipelines and by `explain`.
@NullMarked
package dev.usher.gateway.data.admit;

import org.jspecify.annotations.NullMarked;
