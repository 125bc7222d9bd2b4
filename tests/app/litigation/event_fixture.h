/* The officer of judged_fixture.h enters an event of the suit "S" by hand. */
#pragma once
#include "app/litigation/deadline/enter_deadline_event.h"
#include "app/litigation/judged_fixture.h"
#include "app/litigation/progress_form.h"
#include "app/text_pdf.h"

/* The entry's proof is a PDF with the text `proof`. */
static inline enum gz_err try_event(struct judged_desk *d, const char *typed, const char *proof)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines days = {0};
    DEFER(buf_fini) struct buf                       why = {0}, pdf = {0};
    DEFER(json_unref) json_t                        *said = json_of_quoted(typed);
    const struct litigation_context                  l = litigation_of(d);
    const struct permission_request                  permit =
        account_build_permission_request(&d->officer, ACT_SUIT_ENTER);
    text_pdf_make(proof, &pdf);
    json_object_update_new(said, json_of_quoted("{'suit':'S','reason':'见裁定'}"));
    progress_form_complete(said);
    assert_ok(
        loan_deadlines_read(&l, &permit, d->sued.suit.matter_id, day_of_text(d->today), &days));
    DEFER(deadline_action_request_fini) struct deadline_action_request x = {
        .context = {l.bank, l.db, &d->officer, &permit, clock_now()},
        .deadlines = &days,
        .input = said,
        .scan = buf_bytes(&pdf),
        .litigation = &l,
        .why = &why};
    const enum gz_err e = enter_manual_loan_event(&x);
    (void)snprintf(d->why, sizeof d->why, "%.*s", (int)why.n,
                   why.n == 0 ? "" : (const char *)why.p);
    if (e == GZ_OK) memcpy(d->record, x.record, sizeof d->record);
    return e;
}

static inline void enter_step(struct judged_desk *d, const char *typed)
{
    if (try_event(d, typed, "证明") != GZ_OK) fail_msg("%s: %s", typed, d->why);
}
