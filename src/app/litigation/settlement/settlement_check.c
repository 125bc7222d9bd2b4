#include "app/litigation/settlement/settlement_check.h"

#include <stdio.h>

#include "app/litigation/history/suit_progress.h"
#include "base/beijing.h"
#include "host/host.h"
#include "host/turn.h"
#include "store/evidence/audit.h"
#include "store/litigation/motion_row.h"
#include "store/litigation/overview.h"

pthread_mutex_t settlement_turn = PTHREAD_MUTEX_INITIALIZER;

void checked_settlement_fini(struct checked_settlement *c)
{
    loan_settlement_fini(&c->s);
}

static int64_t reported_day(const struct litigation *l, struct time now)
{
    return date_to_days(settlement_open_day(l->bank, now));
}

/* --- what the loan says ----------------------------------------------------------------------- */

static enum gz_err find_missing_request(struct checked_settlement *c, const struct suit *suit)
{
    DEFER(buf_fini) struct buf list = {0};
    const struct motion_head  *heads;
    int64_t                    agreed_s = 0;
    POOL_EACH(m, c->s.moves)
        if (m->kind == SETTLEMENT_AGREE && m->number == c->s.agreed.number) agreed_s = m->at.s;
    TRY(motion_heads_of_suit(c->l->db, suit->id, &list));
    c->s.needs_request = true;
    for (size_t i = motion_heads_in(&list, &heads); i-- > 0;)
        if (heads[i].state != MOTION_DROPPED && heads[i].changed_ms / 1000 >= agreed_s &&
            (strcmp(heads[i].kind, "settlement") == 0 || strcmp(heads[i].kind, "withdrawal") == 0))
            c->s.needs_request = false;
    return GZ_OK;
}

static enum gz_err find_settled_suit(struct checked_settlement *c, const struct loan_history *h)
{
    DEFER(suit_fini) struct suit     suit = {0};
    DEFER(filing_fini) struct filing filing = {0};
    enum gz_err                      e = suit_of_matter(c->l->db, c->s.loan_id, &suit);
    c->s.suit = pool_text(&c->s.pool, bytes_str(suit.reference));
    c->s.needs_request = false;
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    if (c->s.officer == 0) c->s.officer = suit.drafted_by;
    if (suit_progress_end(h, suit.reference) != NULL || judgment_is_known(h, suit.reference) ||
        loan_history_suit(h, suit.reference)->is_end_unknown)
        return GZ_OK;
    if (suit_progress_last(h, suit.reference, ON(FILED)) != NULL) {
        const bool is_registered = suit_progress_last(h, suit.reference, ON(ACCEPTED)) != NULL;
        c->suit = SETTLED_FILED;
        return is_registered && settlement_is_running(&c->s) ? find_missing_request(c, &suit)
                                                             : GZ_OK;
    }
    e = filing_get(c->l->db, bytes_str(suit.reference), &filing);
    c->suit = e == GZ_OK && !filing_is_unsent(&filing) ? SETTLED_ON_ITS_WAY : SETTLED_DRAFT;
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- events ----------------------------------------------------------------------------------- */

static void begin_agreed_plan(struct checked_settlement *c)
{
    struct loan_settlement *s = &c->s;
    s->agreed = s->machine.holding;
    s->agreed_on = c->today;
    s->agreed_basis = s->newest_basis;
    s->paid = money_of_fen(0);
    s->was_mediated = c->debt.basis == DEBT_SETTLEMENT;
    s->has_news = false;
    c->must_record = true;
}

/* settlement_duties.c lists has_news for the officer, until he notes it or makes a new offer. */
static void carry_out_settlement_effect(struct checked_settlement *c, enum settlement_effect effect)
{
    switch (effect) {
    case DO_RECORD_SETTLEMENT: begin_agreed_plan(c); break;
    case DO_DROP_SUIT: c->must_drop_suit = true; break;
    case DO_TELL_OFFICER_REFUSED:
    case DO_TELL_OFFICER_LAPSED:
    case DO_TELL_OFFICER_BROKEN: c->s.has_news = true; break;
    /* remind_customers.c sends the borrower a message for each of these four. */
    case DO_TELL_CUSTOMER_OFFER: c->s.has_news = false; break;
    case DO_TELL_CUSTOMER_KEPT: c->s.has_news = true; break;
    case DO_TELL_CUSTOMER_REFUSED:
    case DO_TELL_CUSTOMER_LAPSED:
    /* settlement_duties.c lists the waiting offer, and what find_missing_request finds. */
    case DO_TELL_REVIEWER_OFFER:
    case DO_ASK_COURT:
    /* screen_loan.c and review_suit.c admit no suit while the stored state holds a plan. */
    case DO_CLOSE_LOAN:
    case DO_OPEN_LOAN: break;
    }
}

enum step_refusal settlement_apply(struct checked_settlement *c, const struct settlement_event *e,
                                   struct settlement_move move)
{
    struct loan_settlement   *s = &c->s;
    struct settlement_effects effects = {0};
    const enum step_refusal   refusal = settlement_step(&s->machine, e, &effects);
    if (refusal != STEP_ACCEPTED) return refusal;
    const bool ends_plan = e->kind == SETTLEMENT_KEEP || e->kind == SETTLEMENT_FAIL;
    move.kind = e->kind;
    move.at = e->by.at;
    move.number = ends_plan ? s->agreed.number : s->machine.newest.number;
    POOL_APPEND(&s->pool, s->moves, &move);
    for (size_t i = 0; i < effects.n; i++) carry_out_settlement_effect(c, effects.of[i]);
    return STEP_ACCEPTED;
}

/* The rules refuse an event whose time has not come. */
static void apply_if_due(struct checked_settlement *c, enum settlement_event_kind kind)
{
    const struct settlement_offer *o = &c->s.machine.newest;
    struct settlement_event        e = {kind, settlement_actor(NULL, c->now), .paid = c->s.paid};
    e.is_overtaken = o->plan_n > 0 && date_to_days(o->plan[0].on) < date_to_days(c->today);
    (void)settlement_apply(c, &e, (struct settlement_move){.by = "", .says = ""});
}

enum gz_err settlement_check(const struct litigation *l, int64_t loan_id,
                             struct checked_settlement *out)
{
    DEFER(loan_facts_fini) struct loan_facts      facts = {0};
    DEFER(loan_history_free) struct loan_history *history = NULL;
    struct loan_settlement                       *s = &out->s;
    out->l = l;
    out->now = clock_now();
    out->today = date_in_beijing(out->now);
    TRY(settlement_loan_version(l->db, loan_id, &out->version));
    TRY(loan_settlement_read(l->bank, l->db, loan_id, s));
    TRY(loan_history_read_facts(l, loan_id, &facts));
    if (facts.matter_id != loan_id) return GZ_MISSING; /* It was joined to another matter. */
    TRY(loan_history_count(l, &facts, out->today, &history));
    TRY(loan_debt_on(history, (struct debt_scope){0}, out->today, &out->debt));
    DEFER(loan_claim_fini) struct loan_claim claim = {0};
    TRY(loan_claim_sort(&facts, &claim));
    out->basis = agreed_plan_basis(&facts, &claim.counted, history, &s->pool);
    s->paid = money_of_fen(history->plan.standing.paid);
    out->stored_moves = s->moves.n;
    s->handle = pool_text(&s->pool, bytes_str(facts.matter));
    s->borrower = pool_text(&s->pool, bytes_str(history->borrower));
    s->contract_no = pool_text(&s->pool, bytes_str(history->contract_no));
    s->is_mediated = out->debt.basis == DEBT_SETTLEMENT && !s->was_mediated;
    apply_if_due(out, SETTLEMENT_LAPSE);
    apply_if_due(out, SETTLEMENT_KEEP);
    if (!s->is_mediated && reported_day(l, out->now) == date_to_days(out->today))
        apply_if_due(out, SETTLEMENT_FAIL);
    TRY(find_settled_suit(out, history));
    return pool_check(&s->pool);
}

/* --- storing ---------------------------------------------------------------------------------- */

static enum gz_err audit_move(const struct checked_settlement *c, const struct settlement_move *m,
                              const char *account)
{
    char action[32], number[24];
    (void)snprintf(action, sizeof action, "settlement_%s", settlement_rows[m->kind].name);
    (void)snprintf(number, sizeof number, "%lld", (long long)m->number);
    const struct audit a = {.at_ms = time_to_ms(m->at),
                            .action = bytes_str(action),
                            .matter = bytes_str(c->s.handle),
                            .who = bytes_str(m->by[0] == 0 ? "timer" : account),
                            .detail = bytes_str(number)};
    return audit_add(c->l->db, &a);
}

enum gz_err settlement_put(const struct checked_settlement *c, const char *account)
{
    const struct litigation *l = c->l;
    enum settlement_state    before;
    TRY(settlement_row_state(l->db, c->s.loan_id, &before));
    if (settlement_holds(before) != settlement_holds(c->s.machine.state))
        TRY(overview_forget_loan(l->db, c->s.loan_id));
    for (size_t i = c->stored_moves; i < c->s.moves.n; i++)
        TRY(audit_move(c, &c->s.moves.all[i], account));
    return loan_settlement_write(l->bank, l->db, &c->s, reported_day(l, c->now), c->version);
}

enum gz_err settlement_store(const struct checked_settlement *c, const char *account)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(c->l->bank->gate);
    DB_BEGIN(c->l->db);
    TRY(settlement_put(c, account));
    return db_commit(c->l->db);
}

/* A loan that cannot be read is tried again tomorrow, so that it does not hold up the others. */
enum gz_err settlement_refresh(const struct litigation *l, int64_t loan_id)
{
    DEFER(checked_settlement_fini) struct checked_settlement c = {0};
    const enum gz_err                                        e = settlement_check(l, loan_id, &c);
    if (e == GZ_OK) return settlement_store(&c, "");
    if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    if (e != GZ_ERASED)
        log_line(LOG_ERROR, "settlements", "a settlement cannot be checked: %s matter=%lld",
                 err_name(e), (long long)loan_id);
    DB_BEGIN(l->db);
    TRY(e == GZ_ERASED
            ? settlement_row_remove(l->db, loan_id)
            : settlement_row_set_checked(l->db, loan_id, reported_day(l, c.now), c.version));
    return db_commit(l->db);
}

enum gz_err settlements_watch(const struct litigation *l)
{
    DEFER(buf_fini) struct buf list = {0};
    TRY(settlement_rows_unchecked(l->db, reported_day(l, clock_now()), &list));
    const int64_t *ids = (const void *)list.p;
    for (size_t i = 0; i < list.n / sizeof *ids; i++) {
        TURN_TAKE(settlement_turn);
        TRY(settlement_refresh(l, ids[i]));
    }
    return GZ_OK;
}
