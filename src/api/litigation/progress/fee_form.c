#include "api/litigation/progress/fee_form.h"

#include <string.h>

#include "api/ui_action_button.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/build/case_identity.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/history/course/suit_progress.h"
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
    const int64_t claimed = noticed_fees_claim_of_suit(suit);
    if (claimed <= 0 || money_fen(suit->fee.sum) > 0 ||
        noticed_fees_of_first_instance(&suit->fee_noticed) > 0)
        return;
    const struct court_fee fee = court_fee_for_claim_amount(claimed);
    json_object_update_new(find_form_field(fields, "sum"),
                           json_pack("{s:[o, o], s:{s:s, s:[s]}}", "offers",
                                     offer_json("全额", fee.full_fee),
                                     offer_json("减半", fee.halved_fee), "offers_when", "key",
                                     "fee_kind", "is", fee_kind_label(FEE_KIND_FIRST_INSTANCE)));
}

static void prefill_payment(const struct noticed_fees *fees, json_t *fields)
{
    const struct noticed_fee *fee = noticed_fees_most_urgent(fees);
    if (fee == NULL || fees->other == OTHER_NOTICE_DUE) return;
    json_object_set_new(find_form_field(fields, "fee_kind"), "known",
                        json_string(fee_kind_label(fee->kind)));
    json_object_update_new(find_form_field(fields, "sum"),
                           JSON_OBJECT_OF(PUT("known", money_of_fen(fee->rest)),
                                          PUT("hint", "请按实付金额填写，不足的部分继续待缴。")));
}

/* Without a `value`, any value of the field `other` makes the field `key` needed. */
static void need_field_with(json_t *fields, const char *key, const char *other, const char *value)
{
    json_object_set_new(find_form_field(fields, key), "needed_when",
                        json_pack("{s:s, s:[s*]}", "key", other, "is", value));
}

void fee_form_mark_needed_fields(const struct manual_entry_form *form, json_t *fields)
{
    const enum loan_event_kind kind = loan_event_kind_from_name(bytes_str(form->event));
    if (kind == EVENT_FEE_DUE || kind == EVENT_FEE_PAID)
        need_field_with(fields, "fee_kind", "sum", NULL);
    if (kind == EVENT_FEE_PAID) need_field_with(fields, "sum", "fee_kind", NULL);
    if (kind == EVENT_REFUNDED) need_field_with(fields, "sum", "rest", FEE_REFUND_IN_PART);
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

/* --- claiming from the defendants what the court does not refund ------------------------------ */

json_t *fee_form_move_action(const struct loan_history *h, const struct deadline *row)
{
    char          sum[MONEY_TEXT_SIZE];
    const int64_t movable = loan_history_suit_by_reference(h, row->suit)->fees.account.movable;
    if (row->code != LAST_DAY_REFUND || row->is_early_refund || row->waits_for_review ||
        movable == 0)
        return NULL;
    return ui_action_button_json(&(struct ui_action_button){
        .key = "move_fee",
        .event = "waive",
        .extra_body_fields = deadline_identifying_fields_json(row),
        .name = FEE_MOVE_TITLE,
        .says = "法院不退的，经另一人复核同意后，该款自今日起计入欠款。",
        .fields = FORM_FIELDS({"sum", "金额（元）", TYPED_MONEY,
                               .initial_value = money_encode(money_of_fen(movable), sum)},
                              {"reason", "理由", .type = TYPED_LONG})});
}

json_t *fee_form_advice_on_move(const struct loan_history *h, const char *suit)
{
    DEFER(buf_fini) struct buf share = {0};
    const int64_t movable = loan_history_suit_by_reference(h, suit)->fees.account.movable;
    if (money_add_grouped(money_of_fen(movable), &share) != GZ_OK) return NULL;
    return json_sprintf("按已登记的判项，被告负担而法院未退的诉讼费至多 %.*s 元。"
                        "请对照文书核对被告负担的金额；同意后，所申请的金额计入欠款。",
                        (int)share.n, (const char *)share.p);
}
