#include "app/litigation/suit/amended_claim.h"

#include <string.h>

#include "app/litigation/suit/filed_line.h"
#include "base/wiped_buf.h"
#include "host/json_member.h"
#include "host/json_ref.h"

struct amending {
    const struct litigation *l;
    json_t                  *row;
};

static enum gz_err note_amendment(void *ctx, const struct filing *f)
{
    const struct amending *x = ctx;
    if (strcmp(f->kind, "amendment") != 0 || f->status.n == 0) return GZ_OK;
    DEFER(json_unref) json_t *status = json_loadb((const char *)f->status.p, f->status.n, 0, NULL);
    if (!json_member_is(status, "state", "accepted")) return GZ_OK;
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(x->l->bank->gate);
    DEFER(wiped_buf_fini) struct buf       text = {0};
    TRY(filing_open_line(x->l->bank, x->l->db, f, &text));
    DEFER(json_unref) json_t *line = json_loadb((const char *)text.p, text.n, 0, NULL);
    json_t                   *amount = json_object_get(line, "amount");
    return amount == NULL || json_object_set(x->row, "total", amount) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err amended_claim_set(const struct litigation *l, const struct suit *s, json_t *row)
{
    return filing_of_suit(l->db, s->id, note_amendment, &(struct amending){l, row});
}
