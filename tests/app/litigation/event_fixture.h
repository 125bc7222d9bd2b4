/* The officer of judged_fixture.h enters an event of the suit "S" by hand. */
#pragma once
#include "app/litigation/deadline/enter_deadline_event.h"
#include "app/litigation/judged_fixture.h"

static inline void enter_step(struct judged_desk *d, const char *typed)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines days = {0};
    DEFER(buf_fini) struct buf                       why = {0};
    DEFER(json_unref) json_t                        *said = json_of_quoted(typed);
    const struct litigation_context                  l = litigation_of(d);
    const struct permission_request                  permit =
        account_build_permission_request(&d->officer, ACT_SUIT_ENTER);
    json_object_update_new(said, json_of_quoted("{'suit':'S','reason':'见裁定'}"));
    assert_ok(
        loan_deadlines_read(&l, &permit, d->sued.suit.matter_id, day_of_text(d->today), &days));
    DEFER(deadline_action_request_fini)
    struct deadline_action_request x = {
        .context = {l.bank, l.db, &d->officer, &permit, clock_now()},
        .deadlines = &days,
        .input = said,
        .scan = BYTES_LIT("%PDF-1.7 a"),
        .why = &why};
    if (enter_manual_loan_event(&x) != GZ_OK) fail_msg("%.*s", (int)why.n, (const char *)why.p);
    memcpy(d->record, x.record, sizeof d->record);
}
