#include "app/court/court_desk.h"

#include "app/court/court_files.h"
#include "app/court/filing_status.h"
#include "base/refusal.h"
#include "host/json_value.h"
#include "store/court/desk_step.h"

/* --- which filing ----------------------------------------------------------------------------- */

struct search {
    const struct court_desk *desk;
    int64_t                  filer_id; /* 0: of any */
    size_t                   n;
    struct filing_row       *found;
    bool                     is_sent_away; /* this court has had one of that name */
};

static bool is_reached(const struct court_desk *d, struct bytes court)
{
    return permit_reaches(&d->permit, &(struct thing){.unit = court});
}

static enum gz_err note_sent_away(void *ctx, const struct filed_transfer *t)
{
    struct search *s = ctx;
    s->is_sent_away |= is_reached(s->desk, t->from);
    return GZ_OK;
}

static enum gz_err is_it(void *ctx, const struct filing_row *f)
{
    struct search *s = ctx;
    if (s->filer_id != 0 && f->filer_id != s->filer_id) return GZ_OK;
    if (!is_reached(s->desk, bytes_str(f->court))) /* as if it were not there, unless it was */
        return filed_transfer_list(s->desk->db, f->id, note_sent_away, s);
    s->n++;
    return filing_row_get_id(s->desk->db, f->id, s->found);
}

enum gz_err desk_find(const struct court_desk *d, struct bytes name, struct filing_row *out,
                      struct buf *why)
{
    const size_t  slash = bytes_find(name, '/');
    struct search s = {.desk = d, .found = out};
    struct filer  filer;
    if (slash < name.n) {
        if (filer_get(d->db, bytes_slice(name, 0, slash), &filer) != GZ_OK)
            return refuse(why, GZ_MISSING, "该申请人不存在");
        s.filer_id = filer.id;
        name = bytes_slice(name, slash + 1, name.n);
    }
    TRY(filing_row_named(d->db, name, is_it, &s));
    if (s.n == 0 && s.is_sent_away)
        return refuse(why, GZ_MISSING, "该申请已移送其他法院：去向见“移送记录”");
    if (s.n == 0) return refuse(why, GZ_MISSING, "本院无该编号的申请");
    if (s.n == 1) return GZ_OK;
    return refuse(why, GZ_CONFLICT, "多个申请人使用该编号：请按 机构名称/编号 填写");
}

enum gz_err desk_read_line(const struct court_desk *d, const struct filing_row *f, json_t **out)
{
    DEFER(court_filer_fini) struct court_filer filer = {0};
    DEFER(buf_fini) struct buf                 sealed = {0}, line = {0};
    const bool is_open = d->filer != NULL && d->filer->id == f->filer_id;
    if (!is_open) TRY(court_filer_of(d->court, d->db, f->filer_id, &filer));
    TRY(filing_row_get_line(d->db, f->id, &sealed));
    TRY(vault_unseal(is_open ? &d->filer->key : &filer.key, bytes_str(f->receipt_id),
                     buf_bytes(&sealed), &line));
    *out = json_parse(buf_bytes(&line));
    explicit_bzero(line.p, line.n);
    return *out == NULL ? GZ_CORRUPT : GZ_OK;
}
