#include "api/litigation/progress/fee_form.h"

#include <string.h>

#include "app/litigation/deadline/entered_fee.h"
#include "app/litigation/history/case_identity.h"
#include "app/litigation/history/suit_progress.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/court_fee.h"

/* Returns NULL if the form leaves the user a choice between suits that are pending. */
static const struct suit_in_history *find_suit_of_form(const struct loan_history *h,
                                                       const char                *reference)
{
    const struct suit_in_history *found = NULL;
    if (reference[0] != 0) return loan_history_suit_by_reference(h, reference);
    POOL_EACH(suit, h->suits) {
        if (suit_last_event_of_kinds(h, suit->reference, ON(FILED)) == NULL ||
            suit_event_ending_without_judgment(h, suit->reference) != NULL)
            continue;
        if (found != NULL) return NULL;
        found = suit;
    }
    return found;
}

static json_t *find_form_field(json_t *fields, const char *key)
{
    JSON_EACH(field, fields)
        if (json_member_is(field, "key", key)) return field;
    return NULL;
}

static json_t *offer_json(const char *name, fen amount)
{
    return JSON_OBJECT_OF(PUT("name", name), PUT("value", money_of_fen((int64_t)amount)));
}

/* A court halves the fee in summary procedure, but not every court does so in advance.
 * LAW 诉讼费用交纳办法#16 */
static void offer_fees_for_claim(const struct suit_in_history *suit, json_t *fields)
{
    const int64_t claimed = entered_fee_claim_of_suit(suit);
    if (claimed <= 0 || noticed_fees_of_first_instance(&suit->fee_noticed) > 0) return;
    const struct court_fee fee = court_fee_for_claim_amount(claimed);
    json_object_set_new(
        find_form_field(fields, "sum"), "offers",
        json_pack("[o, o]", offer_json("全额", fee.full_fee), offer_json("减半", fee.halved_fee)));
}

static void prefill_payment(const struct noticed_fees *fees, json_t *fields)
{
    const struct noticed_fee *fee = noticed_fees_most_urgent(fees);
    if (fee == NULL || fees->other == OTHER_NOTICE_DUE) return;
    json_object_set_new(find_form_field(fields, "fee_kind"), "known",
                        json_string(noticed_fee_label(fee->kind)));
    json_object_update_new(find_form_field(fields, "sum"),
                           JSON_OBJECT_OF(PUT("known", money_of_fen(fee->rest)),
                                          PUT("hint", "请按实付金额填写，不足的部分继续待缴。")));
}

void fee_form_propose_values(const struct loan_history *h, const struct manual_entry_form *form,
                             const json_t *initial_values, json_t *fields)
{
    const enum loan_event_kind kind = loan_event_kind_from_name(bytes_str(form->event));
    if (kind != EVENT_FEE_DUE && kind != EVENT_FEE_PAID) return;
    const struct suit_in_history *suit =
        find_suit_of_form(h, json_member_str(initial_values, "suit"));
    if (suit == NULL) return;
    if (kind == EVENT_FEE_PAID) prefill_payment(&suit->fee_noticed, fields);
    /* The fee of a case with several loans does not follow from one loan's claim. */
    else if (!case_identity_is_shared(suit)) offer_fees_for_claim(suit, fields);
}
