#include "api/evidence/received_body.h"

#include <string.h>

#include "base/wiped_buf.h"
#include "intake/original.h"
#include "vault/blob_stream.h"

void received_body_init(struct received_body *b, struct evidence_site *site, const char *boundary,
                        const char *document)
{
    *b = (struct received_body){.site = site, .document = document};
    if (boundary == NULL) return;
    assert(strlen(boundary) <= MULTIPART_BOUNDARY_MAX);
    strcpy(b->delimiter, "\r\n--");
    strcat(b->delimiter, boundary);
}

void received_body_fini(struct received_body *b)
{
    for (size_t i = 0; i < b->n; i++) blob_draft_close(&b->originals[i].sealed);
    b->n = 0;
    if (b->site != NULL) evidence_let_go(b->site, b->text.n);
    wiped_buf_fini(&b->text);
}

static enum gz_err refuse_size(struct received_body *b, const char *words)
{
    b->too_large = words;
    return GZ_LIMIT;
}

static enum gz_err keep(struct received_body *b, struct bytes piece)
{
    if (piece.n > EVIDENCE_BODY_MAX - b->text.n)
        return refuse_size(b, b->delimiter[0] == 0
                                  ? EVIDENCE_ITEM_TOO_LARGE
                                  : "除去超过 1 MiB 的原件，各部分合计至多 64 MiB：请分几次提交");
    if (!evidence_keep(b->site, piece.n)) return GZ_BUSY;
    const enum gz_err e = buf_add(&b->text, piece);
    if (e != GZ_OK) evidence_let_go(b->site, piece.n);
    return e;
}

/* --- originals -------------------------------------------------------------------------------- */

/* The text from the original's begin up to end goes into it. */
static enum gz_err take_out(struct received_body *b, size_t end)
{
    struct blob_draft *d = b->originals[b->n - 1].sealed;
    const size_t       at = b->content + ORIGINAL_BEGIN, n = end - at;
    if (n > INTAKE_ORIGINAL_MAX - blob_draft_sums(d)->size)
        return refuse_size(b, "一个原件至多 2 GiB：请分成几个文件");
    TRY(blob_draft_add(d, bytes_slice(buf_bytes(&b->text), at, end)));
    memmove(b->text.p + at, b->text.p + end, b->text.n - end);
    explicit_bzero(b->text.p + b->text.n - n, n);
    b->text.n -= n;
    evidence_let_go(b->site, n);
    return GZ_OK;
}

/* What is no original, or has headers that nobody will take, stays in the text. */
static bool is_document(const struct received_body *b)
{
    struct multipart_part p = {0};
    const struct bytes    headers = bytes_slice(buf_bytes(&b->text), b->part, b->content - 4);
    const bool is_before = b->part == 0 && !bytes_starts(headers, bytes_str(b->delimiter + 2));
    if (is_before) return true;
    const size_t line = bytes_find(headers, '\n'); /* the delimiter's own */
    if (line == headers.n) return true;
    return multipart_headers(bytes_slice(headers, line + 1, headers.n), &p) != GZ_OK ||
           strcmp(p.name, b->document) == 0;
}

static enum gz_err begin_original(struct received_body *b)
{
    struct received_original *o = &b->originals[b->n];
    if (b->n == COUNT_OF(b->originals)) return refuse_size(b, "一次至多 256 个部分：请分几次提交");
    TRY(blob_draft_open(b->site->o.bank->identity, &o->sealed));
    o->at = b->content;
    b->n++;
    b->is_open = true;
    return blob_draft_add(o->sealed,
                          bytes_slice(buf_bytes(&b->text), o->at, o->at + ORIGINAL_BEGIN));
}

/* --- parts ------------------------------------------------------------------------------------ */

static void find_content(struct received_body *b)
{
    enum { MAX = 2 * MULTIPART_HEADERS_MAX }; /* behind it they are refused anyway */
    const struct bytes from = bytes_slice(buf_bytes(&b->text), b->part, b->text.n);
    const uint8_t     *end = memmem(from.p, from.n < MAX ? from.n : MAX, "\r\n\r\n", 4);
    if (end != NULL) b->content = (size_t)(end - b->text.p) + 4;
}

/* The last delimiter has come: what is behind it is nobody's. */
static bool is_over(const struct received_body *b)
{
    const struct bytes text = buf_bytes(&b->text), first = bytes_str(b->delimiter + 2);
    const size_t       at = b->part > 0 ? b->part : bytes_starts(text, first) ? first.n : text.n;
    return bytes_starts(bytes_slice(text, at, text.n), BYTES_LIT("--"));
}

/* Parts that have ended. */
static enum gz_err pass_parts(struct received_body *b)
{
    const size_t   n = strlen(b->delimiter);
    const uint8_t *at;
    while (!is_over(b) && (at = memmem(b->text.p + b->searched, b->text.n - b->searched,
                                       b->delimiter, n)) != NULL) {
        size_t end = (size_t)(at - b->text.p);
        if (b->is_open) {
            TRY(take_out(b, end));
            TRY(blob_draft_end(b->originals[b->n - 1].sealed));
            end = b->content + ORIGINAL_BEGIN;
            b->is_open = false;
        }
        b->part = b->searched = end + n;
        b->content = 0;
    }
    return GZ_OK;
}

enum gz_err received_body_add(struct received_body *b, struct bytes piece)
{
    const size_t n = strlen(b->delimiter);
    TRY(keep(b, piece));
    if (n == 0) return GZ_OK;
    TRY(pass_parts(b));
    if (is_over(b)) return GZ_OK;
    if (b->content == 0 && b->text.n > b->part) find_content(b);
    const bool is_large = b->content > 0 && b->text.n - b->content > INTAKE_IN_MEMORY_MAX;
    if (is_large && !b->is_open && !is_document(b)) TRY(begin_original(b));
    if (b->is_open && b->text.n > b->content + ORIGINAL_BEGIN + n) TRY(take_out(b, b->text.n - n));
    /* A delimiter may have begun. */
    if (b->text.n > b->searched + n) b->searched = b->text.n - n;
    if (b->is_open) b->searched = b->content + ORIGINAL_BEGIN;
    return GZ_OK;
}

/* --- afterwards ------------------------------------------------------------------------------- */

struct blob_draft *received_body_sealed(const struct received_body *b, struct bytes content)
{
    for (size_t i = 0; i < b->n; i++)
        if (content.p == b->text.p + b->originals[i].at && content.n == ORIGINAL_BEGIN)
            return b->originals[i].sealed;
    return NULL;
}

bool received_body_fits(const struct received_body *b, const struct multipart *m)
{
    size_t n = 0;
    for (size_t i = 0; i < m->n; i++) n += received_body_sealed(b, m->part[i].content) != NULL;
    return n == b->n && !b->is_open;
}
