package dev.usher.membership.statemachine;

import dev.usher.membership.protocol.proto.Ack;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.Directive.ActionCase;
import dev.usher.membership.protocol.proto.Outcome;
import dev.usher.membership.protocol.proto.SidecarState;
import dev.usher.membership.statemachine.SidecarEvent.DirectiveReceived;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state machine with one rule disabled at a time, to prove that the simulation detects it.
enum StateMachineMutant {
    NONE(DirectiveAcceptanceRules.ALL),

    ACCEPTS_ANY_ESTATE(new DirectiveAcceptanceRules() {
        @Override
        @Nullable
        OutcomeWithReason rejectWrongEstate(Directive directive, SidecarState state) {
            return null;
        }
    }),

    ACCEPTS_STALE_EPOCHS(new DirectiveAcceptanceRules() {
        @Override
        @Nullable
        OutcomeWithReason rejectStaleEpoch(Directive directive, SidecarState state) {
            return null;
        }
    }),

    ACCEPTS_STALE_TERMS(new DirectiveAcceptanceRules() {
        @Override
        @Nullable
        OutcomeWithReason rejectStaleTerm(Directive directive, SidecarState state) {
            return null;
        }
    }),

    LOSES_THE_TERM_AT_RESTART(new DirectiveAcceptanceRules() {
        @Override
        SidecarState stateForNewRun(SidecarState stored) {
            return super.stateForNewRun(stored).toBuilder().clearTerm().build();
        }
    }),

    LOWERS_THE_EPOCH(new DirectiveAcceptanceRules() {
        @Override
        long raiseEpoch(long epoch, Directive directive) {
            return directive.getEpoch();
        }
    }),

    LOSES_THE_EPOCH_AT_RESTART(new DirectiveAcceptanceRules() {
        @Override
        SidecarState stateForNewRun(SidecarState stored) {
            return super.stateForNewRun(stored).toBuilder().clearEpoch().build();
        }
    }),

    REQUIRES_NO_QUORUM(new DirectiveAcceptanceRules() {
        @Override
        @Nullable
        OutcomeWithReason rejectWithoutQuorum(Directive directive, SidecarStateMachine sidecar) {
            return null;
        }
    }),

    COUNTS_UNCONFIGURED_MEMBERS(new DirectiveAcceptanceRules() {
        @Override
        @Nullable
        OutcomeWithReason rejectWithoutQuorum(Directive directive, SidecarStateMachine sidecar) {
            return sidecar.presentDirectors().size() >= 2 ? null : super.rejectWithoutQuorum(directive, sidecar);
        }
    }),

    REQUIRES_QUORUM_TO_CONFIGURE(new DirectiveAcceptanceRules() {
        @Override
        boolean needsQuorum(ActionCase action) {
            return super.needsQuorum(action) || action == ActionCase.CONFIGURE;
        }
    }),

    REQUIRES_QUORUM_TO_UNDRAIN(new DirectiveAcceptanceRules() {
        @Override
        boolean needsQuorum(ActionCase action) {
            return super.needsQuorum(action) || action == ActionCase.UNDRAIN;
        }
    }),

    REPEATS_DIRECTIVES(new DirectiveAcceptanceRules() {
        @Override
        @Nullable
        OutcomeWithReason rejectRepeated(Directive directive, SidecarState state) {
            return null;
        }
    }),

    FORGETS_BEGUN_DIRECTIVES(new DirectiveAcceptanceRules() {
        @Override
        SidecarState stateForNewRun(SidecarState stored) {
            return super.stateForNewRun(stored.toBuilder().clearBegunDirective().build());
        }
    }),

    ACCEPTS_EXPIRED_DIRECTIVES(new DirectiveAcceptanceRules() {
        @Override
        @Nullable
        OutcomeWithReason rejectExpired(DirectiveReceived received, long nanos) {
            return null;
        }
    }),

    SKIPS_RULES_AFTER_THE_WRITE(new DirectiveAcceptanceRules() {
        @Override
        @Nullable
        OutcomeWithReason findRejectionAfterWrite(DirectiveReceived received, SidecarStateMachine sidecar) {
            return null;
        }
    }),

    ACCEPTS_STALE_REVISIONS(new DirectiveAcceptanceRules() {
        @Override
        @Nullable
        OutcomeWithReason rejectStaleRevision(Directive directive, SidecarStateMachine sidecar) {
            return null;
        }
    }),

    ACCEPTS_ANY_EPOCH_AFTER_STATE_LOSS(new DirectiveAcceptanceRules() {
        @Override
        @Nullable
        OutcomeWithReason rejectAfterStateLoss(Directive directive, SidecarState state) {
            return null;
        }
    }),

    ANSWERS_BEFORE_THE_WRITE(DirectiveAcceptanceRules.ALL) {
        @Override
        List<SidecarAction> on(SidecarStateMachine stateMachine, SidecarEvent event, long nanos) {
            var actions = new ArrayList<>(stateMachine.on(event, nanos));
            if (event instanceof DirectiveReceived received
                    && stateMachine.directives().writePurpose()
                            instanceof DirectiveProcessor.WritePurpose.BeginDirective(var beingWritten)
                    && beingWritten.equals(received)) {
                actions.add(new SidecarAction.SendAck(
                        received.gateway(),
                        Ack.newBuilder()
                                .setId(received.directive().getId())
                                .setOutcome(Outcome.DONE)
                                .setHighestEpoch(received.directive().getEpoch())
                                .build()));
            }
            return actions;
        }
    },

    STARTS_BEFORE_THE_WRITE(DirectiveAcceptanceRules.ALL) {
        @Override
        List<SidecarAction> on(SidecarStateMachine stateMachine, SidecarEvent event, long nanos) {
            var actions = stateMachine.on(event, nanos);
            return stateMachine.directives().writePurpose() instanceof DirectiveProcessor.WritePurpose.BeginDirective
                            && event instanceof DirectiveReceived
                    ? stateMachine.on(new SidecarEvent.StatePersisted(), nanos)
                    : actions;
        }
    };

    /// The rules have no state.
    @SuppressWarnings("ImmutableEnumChecker")
    private final DirectiveAcceptanceRules rules;

    StateMachineMutant(DirectiveAcceptanceRules rules) {
        this.rules = rules;
    }

    DirectiveAcceptanceRules rules() {
        return rules;
    }

    List<SidecarAction> on(SidecarStateMachine stateMachine, SidecarEvent event, long nanos) {
        return stateMachine.on(event, nanos);
    }
}
