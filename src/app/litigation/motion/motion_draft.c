#include <stdio.h>
#include <string.h>

#include "app/litigation/filing/filings_known_only_to_court.h"
#include "app/litigation/motion/kinds/enforcement_claim.h"
#include "app/litigation/motion/motion_state_transition.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* Allows only one open motion per kind, because two would give the same numbers to their evidence
 * or assets. */
static enum gz_err check_no_open_motion(const struct motion_action_context *w,
                                        enum motion_kind                    kind)
{
    DEFER(buf_fini) struct buf list = {0};
    const struct motion_head  *heads;
    TRY(motion_heads_of_suit(w->l->db, w->suit->id, &list));
    const size_t n = motion_summaries_as_array(&list, &heads);
    if (n >= MOTIONS_MAX)
        return refuse(w->why, GZ_LIMIT, "本案申请数量超过上限：请另行起草，到法院窗口提交");
    for (size_t i = 0; i < n; i++) {
        if (!motion_state_is_unfiled(heads[i].state)) continue;
        if (strcmp(heads[i].kind, motion_kind_code(kind)) != 0) continue;
        TRY(buf_add_all(w->why, "已有一份", motion_kind_title(kind), "在办理中"));
        return refuse(w->why, GZ_CONFLICT, "：请修改该申请，或先予放弃");
    }
    return GZ_OK;
}

/* Gives a new motion the first reference (SUIT-M1, SUIT-M2, ...) that no motion or filing uses. A
 * filing can outlive its motion after a database restore.
 * Call this before checking for open motions, so that two concurrent drafts get the same reference
 * and the second draft is refused. */
static enum gz_err start_motion_with_unused_reference(struct motion_action_context *w,
                                                      enum motion_kind              kind)
{
    struct motion_row *r = &w->motion.row;
    size_t             number = 0;
    enum gz_err        e = GZ_OK;
    while (e == GZ_OK) {
        DEFER(filing_fini) struct filing         f = {0};
        DEFER(motion_row_fini) struct motion_row other = {0};
        if (snprintf(r->reference, sizeof r->reference, "%s-M%zu", w->suit->reference, ++number) >=
            (int)sizeof r->reference)
            return GZ_LIMIT;
        e = filing_get(w->l->db, bytes_str(r->reference), &f);
        if (e == GZ_MISSING) e = motion_row_get(w->l->db, bytes_str(r->reference), &other);
    }
    if (e != GZ_MISSING) return e;
    TRY(check_no_open_motion(w, kind));
    r->suit_id = w->suit->id;
    (void)snprintf(r->kind, sizeof r->kind, "%s", motion_kind_code(kind));
    w->motion.kind = kind;
    w->motion.history = json_array();
    return GZ_OK;
}

/* Returns the form answers that differ from the form's defaults. Only these are stored, so that the
 * other fields get fresh defaults in the next draft. */
static json_t *non_default_answers(const json_t *form, const json_t *answers)
{
    json_t *own = json_object();
    JSON_EACH(field, json_object_get(form, "fields")) {
        const char *key = json_member_str(field, "key");
        json_t     *answer = json_object_get(answers, key);
        if (json_is_string(answer) && !json_member_is(field, "known", json_string_value(answer)))
            json_object_set(own, key, answer);
    }
    return own;
}

static enum gz_err add_document_hash_to_list(void *list, const struct motion_document_pdf *p)
{
    const struct hash digest = hash_of(SUITE_GM, p->pdf);
    char              hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(digest.b), hex);
    json_t *one =
        json_pack("{s:s, s:b, s:s}", "name", p->name, "needs_seal", p->needs_seal, "sm3", hex);
    return json_append(list, one);
}

static enum gz_err compose_motion(struct motion_action_context *w, const json_t *answers)
{
    DEFER(motion_loan_snapshot_fini) struct motion_loan_snapshot basis = {0};
    DEFER(json_unref) json_t                                    *form = NULL, *text = NULL;
    DEFER(json_unref) json_t                                    *papers = json_array();
    struct motion                                               *m = &w->motion;
    TRY(motion_read_loan_snapshot(w, &basis));
    TRY(motion_build_form(&basis.suit, m->kind, &form, w->why));
    if (m->kind == MOTION_ENFORCEMENT && m->row.id == 0)
        TRY(enforcement_claim_check_not_drafted(&basis.suit, w->why));
    TRY(motion_compose(&basis.suit, m->kind, answers, &text, w->why));
    TRY(motion_render_each_document(w->l, text, add_document_hash_to_list, papers));
    json_decref(m->drafted);
    m->drafted = json_pack("{s:O, s:o, s:I, s:s, s:O}", "text", text, "answers",
                           non_default_answers(form, answers), "seen_seq",
                           (json_int_t)basis.newest_record_seq, "borrower", basis.history->borrower,
                           "papers", papers);
    m->text = json_object_get(m->drafted, "text");
    return m->drafted == NULL ? GZ_MEMORY : motion_encrypt_text(w->l, w->suit, m);
}

enum gz_err motion_create_or_update_draft(struct motion_action_context *w, enum motion_kind kind,
                                          const json_t *answers)
{
    struct motion_row             *r = &w->motion.row;
    const struct motion_transition transition = {"drafted", MOTION_DRAFT, .abandons_filing = true};
    TRY(wait_for_court_filing_list_sync(w->l, w->why));
    TRY(r->id == 0 ? start_motion_with_unused_reference(w, kind)
                   : motion_check_state_allows_action(w, MOTION_ACTION_DRAFT));
    TRY(compose_motion(w, answers));
    r->version++;
    r->drafted_by = w->by->id;
    r->drafted_ms = time_to_ms(clock_now());
    return motion_transition_commit(w, &transition);
}
