#include "app/litigation/history/views/suit_at_court.h"

#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/host.h"
#include "store/litigation/hand_in_table.h"

enum suit_route suit_at_court_route(enum suit_draft_state state, const struct suit_filings *filings)
{
    if (state == SUIT_ENTERED) return SUIT_ROUTE_ENTERED;
    if (filings->first_instance == &no_filing) return SUIT_ROUTE_NONE;
    return hand_in_owns_filing(&filings->first_instance->row) ? SUIT_ROUTE_BY_HAND
                                                              : SUIT_ROUTE_ONLINE;
}

static enum court_filing_state state_after_ending(enum loan_event_kind end)
{
    if (end == EVENT_WITHDRAWN) return COURT_WITHDRAWN;
    if (end == EVENT_DEEMED_WITHDRAWN) return COURT_DEEMED_WITHDRAWN;
    return end == EVENT_RETURNED ? COURT_RETURNED : COURT_REFUSED;
}

static enum court_filing_state state_by_events(const struct loan_history *h, const char *suit)
{
    const struct loan_event *end = suit_event_ending_without_judgment(h, suit);
    if (end != NULL) return state_after_ending(end->kind);
    if (suit_has_known_decision(h, suit)) return COURT_CONCLUDED;
    const struct loan_event *last =
        suit_last_event_of_kinds(h, suit, ON(SUPPLEMENT_DUE) | ON(SUPPLEMENTED) | ON(ACCEPTED));
    if (loan_event_kind_is_in(last, ON(SUPPLEMENT_DUE))) return COURT_SUPPLEMENT_DUE;
    return suit_last_event_of_kinds(h, suit, ON(ACCEPTED)) != NULL ? COURT_ACCEPTED
                                                                   : COURT_RECEIVED;
}

static enum gz_err read_from_entries(const struct litigation_context *l, struct loaded_suit *s,
                                     struct suit_at_court *c)
{
    DEFER(loan_history_free) struct loan_history *h = NULL;
    TRY(loan_history_build_for_suit(l, s, NULL, date_in_beijing(clock_now()), &h));
    const struct loan_event *hearing = suit_last_event_of_kinds(h, s->row->reference, ON(HEARING));
    c->state = state_by_events(h, s->row->reference);
    if (hearing != NULL && c->state != COURT_CONCLUDED) c->hearing_on = hearing->until;
    return GZ_OK;
}

struct suit_at_court suit_at_court_by_status(enum suit_draft_state      state,
                                             const struct suit_filings *filings)
{
    const struct court_status *status = &filings->first_instance->status;
    struct suit_at_court       c = {.route = suit_at_court_route(state, filings)};
    c.has_arrived = suit_route_is_told_by_staff(c.route) || status->stored != NULL;
    if (status->stored == NULL) return c;
    c.state = status->progress.state;
    c.hearing_on = court_case_hearing_date(&status->progress);
    return c;
}

enum gz_err suit_at_court_read(const struct litigation_context *l, struct loaded_suit *s,
                               struct suit_at_court *out)
{
    const struct suit_filings *filings;
    TRY(loaded_suit_get_filings_of_kinds(s, 1u << FILING_OF_SUIT, &filings));
    *out = suit_at_court_by_status(s->row->state, filings);
    return suit_route_is_told_by_staff(out->route) ? read_from_entries(l, s, out) : GZ_OK;
}

bool suit_at_court_is_over(const struct suit_at_court *c)
{
    const bool is_given_back = !suit_at_court_is_fixed(c) && c->state != COURT_SUPPLEMENT_DUE;
    return c->has_arrived && (is_given_back || c->state == COURT_CONCLUDED);
}

bool suit_at_court_is_fixed(const struct suit_at_court *c)
{
    return c->has_arrived && suit_route_state_fixes_version(c->state);
}

enum gz_err suit_at_court_refuse_change(const struct litigation_context *l, const struct suit *s,
                                        struct buf *why)
{
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, s);
    struct suit_at_court                       c;
    TRY(suit_at_court_read(l, &loaded, &c));
    if (!suit_at_court_is_fixed(&c)) return GZ_OK;
    return refuse(why, GZ_CONFLICT,
                  c.state == COURT_CONCLUDED
                      ? "本案已在法院审结，起诉材料不能再修改：裁判后的事项请在案件页办理"
                      : "法院已收到本案，起诉材料不能再修改：如需变更，请在案件页起草申请书；"
                        "法院要求补正的，届时可重新起草");
}

struct declaration_search {
    const struct litigation_context *l;
    struct loaded_suit              *opened;
    bool                             is_found;
};

/* Searches the suit's text, because parsing it would slow down every loan that has a suit. */
static enum gz_err search_suit_for_declaration(void *ctx, const struct suit *s)
{
    struct declaration_search                 *x = ctx;
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(x->l->bank, x->l->db, s);
    const struct bytes                         member = BYTES_LIT("\"due_by_complaint\"");
    struct bytes                               text;
    const bool is_opened = loaded_suit_is_same_version(x->opened, s);
    TRY(loaded_suit_get_json_text(is_opened ? x->opened : &loaded, &text));
    x->is_found |= text.n > 0 && memmem(text.p, text.n, member.p, member.n) != NULL;
    return GZ_OK;
}

enum gz_err due_by_complaint_load(const struct litigation_context *l, struct loaded_suit *opened,
                                  struct date today, struct loan_facts *f)
{
    DEFER(loan_history_free) struct loan_history *h = NULL;
    struct declaration_search                     x = {.l = l, .opened = opened};
    TRY(suit_list_of_loan(l->db, f->matter_id, search_suit_for_declaration, &x));
    if (!x.is_found) return GZ_OK;
    TRY(loan_history_read(l, f->matter_id, today, &h));
    return due_by_complaint_apply(h, f);
}

bool suit_has_ended_without_judgment(const struct litigation_context *l, struct bytes reference)
{
    DEFER(suit_fini) struct suit                  s = {0};
    DEFER(loan_history_free) struct loan_history *history = NULL;
    return suit_get(l->db, reference, &s) == GZ_OK &&
           loan_history_read(l, s.matter_id, date_in_beijing(clock_now()), &history) == GZ_OK &&
           (suit_was_filed_at_counter(history, s.reference) ||
            loan_history_suit_by_reference(history, s.reference)->state[0] != 0) &&
           suit_event_ending_without_judgment(history, s.reference) != NULL;
}

enum gz_err suit_check_withdrawal_allowed(const struct litigation_context *l, const struct suit *s,
                                          struct buf *why)
{
    DEFER(loan_history_free) struct loan_history *history = NULL;
    TRY(loan_history_read(l, s->matter_id, date_in_beijing(clock_now()), &history));
    if (!suit_judgment_is_appealed(history, s->reference)) return GZ_OK;
    return refuse(why, GZ_CONFLICT, suit_progress_stop);
}
