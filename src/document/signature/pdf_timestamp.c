#include "document/signature/pdf_timestamp.h"

#include <string.h>

static bool is_document_timestamp(const struct pdf_signature_place *place)
{
    return place->defect == NULL && strcmp(place->filter, "ETSI.RFC3161") == 0;
}

static enum gz_err verify_document_timestamp(struct bytes                      pdf,
                                             const struct pdf_signature_place *place,
                                             const struct signature_roots *roots, struct time now,
                                             struct timestamp *out)
{
    DEFER(buf_fini) struct buf token = {0};
    *out = (struct timestamp){.state = TIMESTAMP_BROKEN};
    const enum gz_err e = pdf_signature_contents(pdf, place, CMS_SIZE_MAX, &token);
    if (e == GZ_MALFORMED || e == GZ_LIMIT) return GZ_OK;
    TRY(e);
    return timestamp_check_parts(buf_bytes(&token), bytes_slice(pdf, 0, place->gap),
                                 bytes_slice(pdf, place->rest, place->end), roots, now, out);
}

enum gz_err pdf_timestamps_check(struct bytes pdf, struct pdf_signature_list *all,
                                 const struct signature_roots *roots, struct time now,
                                 struct pdf_timestamps *out)
{
    struct timestamp one;
    unsigned         others = 0;
    *out = (struct pdf_timestamps){0};
    for (unsigned i = 0; i < all->checked; i++) {
        const struct pdf_signature_place place = all->list[i];
        if (!is_document_timestamp(&place)) all->list[others++] = place;
        if (!is_document_timestamp(&place)) continue;
        TRY(verify_document_timestamp(pdf, &place, roots, now, &one));
        out->n++;
        if (one.state == TIMESTAMP_OF_ANOTHER) out->altered++;
        if (one.state != TIMESTAMP_VALID) continue;
        out->list[out->valid].behind = place.gap;
        out->list[out->valid++].time = one.time;
    }
    for (unsigned i = all->checked; i < all->n; i++) all->list[i - out->n] = all->list[i];
    all->n -= out->n;
    all->checked -= out->n;
    return GZ_OK;
}

bool pdf_timestamps_prove(const struct pdf_timestamps *t, size_t end, struct time *out)
{
    bool is_proven = false;
    for (unsigned i = 0; i < t->valid; i++) {
        if (end > t->list[i].behind) continue;
        if (is_proven && time_cmp(*out, t->list[i].time) <= 0) continue;
        *out = t->list[i].time;
        is_proven = true;
    }
    return is_proven;
}
