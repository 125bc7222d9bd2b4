#include "app/court/party/staff_tasks_for_defendants.h"

#include "app/court/party/rulings_for_defendant.h"

struct staff_task_callback {
    party_staff_task_visitor visit;
    void                    *ctx;
};

static enum gz_err emit_staff_task(const struct staff_task_callback *s,
                                   struct party_staff_task task, enum party_staff_task_kind kind)
{
    task.kind = kind;
    return s->visit(s->ctx, &task);
}

/* Whether the docket has an entry with this code for the defendant since the document arrived. */
static bool has_docket_entry_since_document(const struct party_staff_task *task,
                                            enum docket_entry_code         code)
{
    const struct submitted_document *p = task->paper;
    const struct time                came =
        p->is_hard_copy ? beijing_midnight(p->machine_state.received_on) : p->received_at;
    DOCKET_EACH(e, &task->party_case->decoded.status.progress.docket)
        if (e->code == code && (e->party == 0 || e->party == task->defendant->position) &&
            time_cmp(e->recorded_at, came) >= 0)
            return true;
    return false;
}

static enum gz_err emit_tasks_for_document(const struct staff_task_callback *s,
                                           struct party_staff_task           task)
{
    const struct defendant_document *p = &task.paper->machine_state;
    if (defendant_document_awaits_forwarding(p)) TRY(emit_staff_task(s, task, WORK_FORWARD));
    if (p->kind == PARTY_PAPER_REQUEST && p->ruling == PARTY_UNRULED)
        return emit_staff_task(s, task, WORK_DECIDE);
    struct case_jurisdiction_challenge challenge;
    if (p->kind == PARTY_PAPER_CHALLENGE &&
        case_jurisdiction_challenge_find(task.party_case, task.defendant->position, &challenge) &&
        challenge.is_pending)
        return emit_staff_task(s, task, WORK_CHALLENGE);
    if (p->kind == PARTY_PAPER_OFFER && !has_docket_entry_since_document(&task, DOCKET_MEDIATION))
        return emit_staff_task(s, task, WORK_MEDIATE);
    return GZ_OK;
}

static enum gz_err emit_tasks_for_defendant(const struct staff_task_callback  *s,
                                            const struct case_with_defendants *c,
                                            const struct case_defendant       *d)
{
    for (const struct party_agent *a = d->agents; a < d->agents + d->agents_n; a++)
        if (a->state == AGENT_PENDING && date_to_days(a->until) >= date_to_days(c->decoded.today))
            TRY(emit_staff_task(
                s, (struct party_staff_task){.party_case = c, .defendant = d, .agent = a},
                WORK_ALLOW_AGENT));
    if (d->machine.state == DEFENDANT_CLOSED) return GZ_OK;
    if (!d->is_served)
        return emit_staff_task(s, (struct party_staff_task){.party_case = c, .defendant = d},
                               WORK_SERVE);
    for (size_t i = 0; i < d->papers_n; i++)
        TRY(emit_tasks_for_document(
            s, (struct party_staff_task){.party_case = c, .defendant = d, .paper = &d->papers[i]}));
    for (enum online_litigation_step step = ONLINE_SERVICE; step < ONLINE_STEPS; step++)
        if (d->machine.online_consents[step] == ONLINE_AWAITING_JUDGE)
            TRY(emit_staff_task(
                s, (struct party_staff_task){.party_case = c, .defendant = d, .step = step},
                WORK_DECIDE_OFFLINE));
    return GZ_OK;
}

enum gz_err staff_tasks_for_defendants_each(const struct case_with_defendants *c,
                                            party_staff_task_visitor visit, void *ctx)
{
    const struct staff_task_callback s = {visit, ctx};
    if (!case_is_pending_or_appealable(c)) return GZ_OK;
    for (size_t i = 0; i < c->defendants_n; i++)
        TRY(emit_tasks_for_defendant(&s, c, &c->defendants[i]));
    return GZ_OK;
}
