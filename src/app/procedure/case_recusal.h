/* Who must stay out of a step of a complaint or a claim. Barred staff (barred_staff.h) do nothing,
 * and nobody decides alone on what he has entered in a customer's name. These rules come on top of
 * the state machines. */
#pragma once
#include "app/procedure/compliance_form_input.h"

bool         case_recusal_is_barred(const struct compliance_case *f, const struct account *who);
/* Whether the account must leave the case's next decision to somebody else, for any reason. */
bool         case_recusal_bars_decision(const struct compliance_case *f, const struct account *who);
bool         case_recusal_entered_case(const struct compliance_case *f, const struct account *who);
/* Returns the login of whoever has entered a withdrawal that awaits a second person, or nothing. */
struct bytes case_recusal_withdrawal_asker(const struct compliance_case *f);

enum case_recusal {
    RECUSAL_NONE,
    RECUSAL_ACCUSED,
    RECUSAL_ASSIGNEE,
    RECUSAL_FINDER,
    RECUSAL_NO_MENTION,
    RECUSAL_OWN_ENTRY,
    RECUSAL_OWN_COMPLAINT,
    RECUSAL_OWN_WITHDRAWAL,
    RECUSAL_WITHDRAWAL_UNASKED,
    RECUSAL_WITHDRAWAL_ASKED,
};
enum case_recusal case_recusal_check(const struct compliance_user_context *u,
                                     const struct compliance_case         *f,
                                     const struct procedure_event         *e);
const char       *case_recusal_message(enum case_recusal recusal);

bool        case_recusal_is_clearing(enum procedure_kind kind, unsigned event_kind);
/* Refuses a step that accuses or clears nobody, or that clears somebody whom it cannot. `seen` is
 * the newest mention that the user's page showed, or 0 for a command. */
enum gz_err case_recusal_check_names(const struct compliance_case *f,
                                     const struct procedure_event *e, int64_t seen,
                                     struct buf *why);
