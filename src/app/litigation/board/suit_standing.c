#include "app/litigation/board/suit_standing.h"

#include <stdio.h>
#include <string.h>

#include "app/docket.h"
#include "app/litigation/filing/asked_supplement.h"
#include "app/litigation/filing/change_task.h"
#include "app/litigation/filing/filing_news.h"
#include "app/litigation/history/entered_form.h"
#include "base/time.h"
#include "host/json_member.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/motion_row.h"
#include "store/litigation/sealed_part.h"

void suit_standing_fini(struct suit_standing *s)
{
    json_decref(s->status);
}

struct standing_reader {
    struct db            *db;
    struct suit_standing *out;
    struct case_progress  progress;
    int64_t               mended_s; /* when the last supplement went */
    struct buf            motions;  /* struct motion_head */
    uint32_t              passed;   /* tasks of the filing at hand that are not the suit's */
};
static void standing_reader_fini(struct standing_reader *r)
{
    buf_fini(&r->motions);
}

static_assert(FILING_TASK_LAST < 31, "a set of tasks is a uint32_t");

/* Of a motion's filing they would be taken for the suit's defects, fee or end. */
#define MOTIONS_OWN_TASKS                                                                          \
    (1u << FILING_TASK_DEFECTS | 1u << FILING_TASK_FEE | 1u << FILING_TASK_SUPPLEMENT_DUE |        \
     1u << FILING_TASK_RETURNED | 1u << FILING_TASK_WITHDRAWN |                                    \
     1u << FILING_TASK_DEEMED_WITHDRAWN)

static bool is_of_motion(const struct standing_reader *r, const struct filing *f)
{
    const struct motion_head *heads;
    for (size_t i = motion_heads_in(&r->motions, &heads); i-- > 0;)
        if (strcmp(heads[i].reference, f->reference) == 0) return true;
    return false;
}

static void note_motions(const struct standing_reader *r)
{
    const struct motion_head *heads;
    for (size_t i = motion_heads_in(&r->motions, &heads); i-- > 0;) {
        const enum motion_state state = heads[i].state;
        if (!motion_state_is_in_hand(state) || state == MOTION_SENDING) continue;
        *(state == MOTION_REVIEW ? &r->out->motion_review_ms : &r->out->motion_work_ms) =
            heads[i].changed_ms;
    }
}

static enum gz_err note_task(void *ctx, const struct filing_todo *t)
{
    const struct standing_reader *r = ctx;
    struct suit_standing         *s = r->out;
    if ((r->passed >> t->task & 1) != 0) return GZ_OK;
    s->told |= 1u << t->task;
    if (s->told_ms == 0 || t->told_ms < s->told_ms) s->told_ms = t->told_ms;
    if (t->task != FILING_TASK_CHANGED) return GZ_OK;
    const struct change_task change = change_task_of(t);
    s->change_due = change.due;
    s->reason_by = change.reason_by;
    return GZ_OK;
}

static void note_suit(struct suit_standing *s, const struct filing *f)
{
    (void)snprintf(s->batch, sizeof s->batch, "%s", f->batch);
    s->handed_in_s = f->context.sent_s;
    if (f->status.n > 0) s->status = json_loadb((const char *)f->status.p, f->status.n, 0, NULL);
}

static enum gz_err note_filing(void *ctx, const struct filing *f)
{
    struct standing_reader *r = ctx;
    const bool              is_suit = strcmp(f->kind, "first_instance") == 0;
    r->passed = is_of_motion(r, f) ? MOTIONS_OWN_TASKS : 0;
    TRY(filing_todo_list(r->db, f->id, note_task, r));
    if (strcmp(f->kind, "withdrawal") == 0) {
        r->out->is_withdrawing =
            f->context.state != FILING_DROPPED && !filing_court_says(f, BYTES_LIT("refused"));
        return GZ_OK;
    }
    if (!filing_has_suit_papers(f)) return GZ_OK;
    if (is_suit) note_suit(r->out, f);
    r->out->papers = f->approved;
    r->progress.filing = f->context.state;
    r->progress.is_supplement = !is_suit;
    r->mended_s = is_suit ? 0 : f->context.sent_s;
    return GZ_OK;
}

/* Whether a supplement was delivered after the court's last request. The court's status still says
 * "supplement_due" until its next change. */
static bool is_answered(const struct standing_reader *r)
{
    DEFER(docket_fini) struct docket d = {0};
    if (r->progress.filing != FILING_FILED || docket_decode(r->out->status, &d) != GZ_OK)
        return false;
    const struct docket_entry *asked = docket_last(&d, DOCKET_BIT(SUPPLEMENT_DUE), 0);
    return r->mended_s > (asked == NULL ? 0 : asked->at.s);
}

enum gz_err suit_standing_get(struct db *db, int64_t suit_id, struct suit_standing *out)
{
    DEFER(suit_standing_fini) struct suit_standing     s = {0};
    DEFER(standing_reader_fini) struct standing_reader r = {.db = db, .out = &s};
    TRY(motion_heads_of_suit(db, suit_id, &r.motions));
    note_motions(&r);
    s.motions = motion_progress_of(&r.motions);
    TRY(filing_of_suit(db, suit_id, note_filing, &r));
    const char *state = json_string_value(json_object_get(s.status, "state"));
    s.is_filed = r.progress.filing != 0;
    s.fee = filing_open_fee(s.status);
    r.progress.court_state = bytes_str(state == NULL ? "" : state);
    if (bytes_eq(r.progress.court_state, bytes_str("supplement_due")) && is_answered(&r))
        r.progress.court_state = bytes_str("received");
    r.progress.is_fee_open = money_fen(s.fee) > 0;
    r.progress.is_dismissed = filing_is_dismissed(s.status);
    s.stage = case_stage_of(&r.progress);
    if (suit_wants_new_papers(&s)) TRY(sealed_parts_have_new(db, suit_id, &s.has_new_seal));
    *out = s;
    s.status = NULL;
    return GZ_OK;
}

void suit_standing_take_ruling(struct suit_standing *s, const json_t *brief)
{
    const char                *event = json_member_str(brief, "entered_end");
    const struct entered_form *form = entered_form_of(event);
    if (form == NULL || !s->is_filed || s->stage == CASE_STOPPED || s->stage == CASE_WITHDRAWN)
        return;
    s->ruling = form->title;
    s->stage = strstr(event, "withdrawn") != NULL                                 ? CASE_WITHDRAWN
               : strcmp(event, "decided") == 0 || strcmp(event, "effective") == 0 ? CASE_CONCLUDED
                                                                                  : CASE_STOPPED;
    s->change_due = (struct date){0};
    s->told &= ~(1u << FILING_TASK_FEE | 1u << FILING_TASK_SUPPLEMENT_DUE |
                 1u << FILING_TASK_CHANGED | 1u << FILING_TASK_RESPONSE_DUE);
}

bool suit_wants_new_papers(const struct suit_standing *s)
{
    return s->is_filed && (s->stage == CASE_SUPPLEMENT || s->stage == CASE_UNSENT);
}

bool suit_has_new_papers(const struct suit *s, const struct suit_standing *at)
{
    return s->state == SUIT_APPROVED && (!hash_eq(s->content, at->papers) || at->has_new_seal);
}

bool suit_has_answering_papers(const struct suit *s, const struct suit_standing *at)
{
    return suit_has_new_papers(s, at) &&
           (!hash_eq(s->content, at->papers) || at->stage != CASE_SUPPLEMENT ||
            asked_supplement_is_of_seal(at->status));
}

bool suit_has_papers_in_hand(const struct suit *s, const struct suit_standing *at)
{
    return s->state != SUIT_DROPPED &&
           (s->state == SUIT_DRAFTED || !at->is_filed || suit_wants_new_papers(at));
}
