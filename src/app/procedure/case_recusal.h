/* Who must stay out of a complaint or a claim. The accused decides nothing, and nobody decides
 * alone on what he has entered in a customer's name. These rules come on top of the state machines.
 */
#pragma once
#include "app/procedure/compliance_form_input.h"

/* Whether the member of staff is marked as accused, or is named in a complaint about which nobody
 * has yet said whom it accuses. */
bool         case_recusal_is_accused(const struct compliance_case *f, const struct account *who);
/* Whether the account entered, for the customer, the complaint, appeal or claim that now awaits a
 * decision. */
bool         case_recusal_bars_decision(const struct compliance_case *f, const struct account *who);
bool         case_recusal_entered_case(const struct compliance_case *f, const struct account *who);
/* Returns the login of whoever has entered a withdrawal that awaits a second person, or nothing. */
struct bytes case_recusal_withdrawal_asker(const struct compliance_case *f);

enum case_recusal {
    RECUSAL_NONE,
    RECUSAL_ACCUSED,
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
