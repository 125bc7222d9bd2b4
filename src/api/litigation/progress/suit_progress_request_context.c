#include "api/litigation/progress/suit_progress_request_context.h"

#include "api/litigation/case_prefetch.h"
#include "app/litigation/lists/choose_hearing_attendee.h"
#include "base/beijing.h"
#include "store/evidence/search.h"

void suit_progress_request_fini(struct suit_progress_request *c)
{
    buf_fini(&c->attendee_choices);
    loaded_suit_fini(&c->loaded);
    hearing_list_fini(&c->all_hearings);
    hearing_fini(&c->hearing);
    suit_fini(&c->suit);
    loan_deadlines_fini(&c->loan);
    litigation_context_release(&c->l);
}

static enum gz_err load_suit_by_reference(struct suit_progress_request *c,
                                          const struct page_call *call, const char *suit)
{
    struct db *db = c->l->db;
    c->loaded = loaded_suit_init(c->l->bank, db, &c->suit);
    enum gz_err e = suit_get(db, call->path_values[0], &c->suit);
    int64_t     matter_id = c->suit.matter_id;
    c->reference = e == GZ_OK ? c->suit.reference : suit;
    if (e == GZ_MISSING && suit != NULL) e = search_matter(db, call->path_values[0], &matter_id);
    TRY(e);
    TRY(loan_deadlines_read_using_loaded_suit(c->l, &call->permit, matter_id, &c->loaded,
                                              date_in_beijing(call->now), &c->loan));
    if (c->suit.id != 0 || (c->may_lack_suit && suit[0] == 0)) return GZ_OK;
    if (loan_history_suit_by_reference(c->loan.history, suit)->reference[0] == 0) return GZ_MISSING;
    e = suit_get(db, bytes_str(suit), &c->suit);
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err read_stored_suit_json(struct suit_progress_request *c)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(c->l->bank->gate);
    return loaded_suit_get_json(&c->loaded, &c->suit_json);
}

static enum gz_err read_next_hearing_and_attendees(const struct litigation_pages_context *p,
                                                   const struct page_call                *call,
                                                   const struct deadline                 *row,
                                                   struct suit_progress_request          *c)
{
    c->all_hearings = (struct hearing_list){.db = c->l->db, .who = &call->permit};
    TRY(hearing_read(c->l->db, c->loan.facts.matter_id, c->loan.history, row, &c->hearing));
    TRY(hearing_list_read(&c->all_hearings, p->days, c->loan.today));
    if (c->suit.id != 0) TRY(read_stored_suit_json(c));
    return hearing_attendee_choices_read(c->l, &call->permit, &c->hearing, c->suit_json,
                                         &c->attendee_choices);
}

enum gz_err suit_progress_request_open(const struct litigation_pages_context *p,
                                       struct page_call *call, const char *suit_reference,
                                       struct suit_progress_request *out)
{
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(case_prefetch_acquire(p->site->pool, call, &out->l));
    const enum gz_err e = load_suit_by_reference(out, call, suit_reference);
    if (e == GZ_MISSING) (void)buf_add_str(&call->why, "案件不存在，或属于其他支行");
    TRY(e);
    const struct deadline *row =
        deadline_rows_find(&out->loan.rows, LAST_DAY_HEARING, out->reference);
    return row == NULL ? GZ_OK : read_next_hearing_and_attendees(p, call, row, out);
}
