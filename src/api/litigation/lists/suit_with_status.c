#include "api/litigation/lists/suit_with_status.h"

#include "app/litigation/suit/amended_claim_total.h"
#include "app/litigation/filing/loan_changes_after_filing.h"
#include "app/litigation/filing/file_suit.h"
#include "app/litigation/filing/requested_changes_to_draft.h"
#include "app/loan/loan_access_scope.h"
#include "host/json_member.h"

void suit_with_status_fini(struct suit_with_status *c)
{
    loaded_suit_fini(&c->loaded);
    json_decref(c->summary);
    suit_gate_fini(&c->gate);
}

enum gz_err suit_with_status_load(const struct suit_access_context *v, struct suit_with_status *c)
{
    TRY(loan_check_user_access_and_audit(v->l->bank, v->l->db, v->permit, c->suit->matter_id));
    json_t *suit;
    c->loaded = loaded_suit_init(v->l->bank, v->l->db, c->suit);
    TRY(suit_status_read(&c->loaded, &c->status));
    TRY(loaded_suit_get_json(&c->loaded, &suit));
    c->summary = json_object();
    if (c->summary == NULL) return GZ_MEMORY;
    suit_copy_summary_fields(c->summary, suit);
    TRY(set_suit_summary_total_to_amended_claim(&c->loaded, c->summary));
    (void)(money_decode(json_member_bytes(c->summary, "total"), &c->amount_in_dispute) == GZ_OK);
    if (suit_has_unsent_documents(c->suit, &c->status))
        TRY(suit_gate_read(v->l, &c->loaded, SUIT_WAY_FILING, &c->gate));
    copy_staff_entered_outcome_from_cache(v->suit_cache, c->suit->id, c->summary);
    override_suit_status_with_staff_entries(&c->status, c->summary);
    return GZ_OK;
}

/* Adds to the JSON how the loan has changed since the suit was drafted or, if it has not, since the
 * suit was filed. The latter keeps the changes visible while new documents are drafted. */
static enum gz_err add_loan_changes_to_json(const struct litigation_context *l,
                                            struct suit_with_status *c, json_t *to)
{
    DEFER(suit_changes_fini) struct suit_changes changes = {0};
    if (c->gate.changes.rows != NULL) return suit_changes_add_to_json(&c->gate.changes, to);
    TRY(suit_list_loan_changes_since_filing(l, &c->loaded, &changes));
    return suit_changes_add_to_json(&changes, to);
}

/* Adds the staff's reply to each of the court's requests for missing material, in the order of the
 * requests. An unanswered request gives null. */
static enum gz_err add_supplement_replies_to_json(const struct litigation_context *l,
                                                  struct loaded_suit *s, json_t *to)
{
    DEFER(change_requests_fini) struct draft_change_requests d = {0};
    json_t                                                  *list = json_array();
    json_object_set_new(to, "replies", list);
    TRY(change_requests_read_with_answers(l, s->row->matter_id, s, &d));
    POOL_EACH(asked, d.items) {
        if (asked->from != REQUESTED_BY_COURT) continue;
        json_array_append_new(list, asked->answer.is_given
                                        ? change_request_answer_text_for_court(&asked->answer)
                                        : json_null());
    }
    return GZ_OK;
}

/* If the court has asked for missing material, adds the clerk's remark and the bank staff's replies
 * to the JSON. If the suit was redrafted since, also adds a preview of the response to the
 * court. */
static enum gz_err add_supplement_request_to_json(const struct litigation_context *l,
                                                  struct suit_with_status *c, json_t *to)
{
    const struct suit_status *s = &c->status;
    const char               *remark = court_status_clerk_remark(s->status);
    json_t                   *answers = NULL;
    if (s->progress.stage != STAGE_SUPPLEMENT) return GZ_OK;
    if (remark[0] != 0) json_object_set_new(to, "clerk_says", json_string(remark));
    TRY(add_supplement_replies_to_json(l, &c->loaded, to));
    if ((hash_eq(c->suit->content_hash, s->submitted_version_hash) && !s->has_new_seal) ||
        c->gate.changes.rows != NULL)
        return GZ_OK;
    TRY(suit_preview_reply_to_supplement_request(l, bytes_str(c->suit->reference), &answers));
    return answers == NULL || json_object_set_new(to, "answers", answers) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err suit_add_loan_changes_and_court_requests(const struct litigation_context *l,
                                                     struct suit_with_status *c, json_t *to)
{
    TRY(add_loan_changes_to_json(l, c, to));
    return add_supplement_request_to_json(l, c, to);
}
