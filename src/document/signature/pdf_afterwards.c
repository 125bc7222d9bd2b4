#include "document/signature/pdf_afterwards.h"

enum { PERMITS_NOTHING = 1 };

enum gz_err pdf_afterwards_find(struct pdf_file *f, const struct pdf_signature_list *all,
                                unsigned which, struct pdf_afterwards *out)
{
    memset(out, 0, sizeof *out);
    const enum gz_err e = pdf_changes_after_signature(f, all, which, &out->changes);
    if (e == GZ_MEMORY) return e;
    out->is_unknown = e != GZ_OK;
    if (e != GZ_OK) memset(&out->changes, 0, sizeof out->changes);
    /* A certification signature's DocMDP level says which later changes it permits: 1 none, 2 form
     * filling, 3 also annotations. */
    const uint32_t permitted = out->changes.docmdp_level,
                   level = pdf_changes_highest_severity(&out->changes);
    out->is_forbidden = permitted > 0 && level >= permitted && level < PDF_LEVEL_CHANGED;
    return GZ_OK;
}

void pdf_afterwards_forbid(struct pdf_afterwards *list, unsigned n)
{
    for (unsigned i = 0; i + 1 < n; i++)
        list[i].is_forbidden |= list[i].changes.docmdp_level == PERMITS_NOTHING;
}

bool pdf_afterwards_is_changed(const struct pdf_afterwards *a)
{
    return a->is_forbidden || pdf_changes_highest_severity(&a->changes) == PDF_LEVEL_CHANGED;
}

/* Appends a sentence on how the PDF changed after the signatures numbered `from` to `to`, counted
 * from 1. The file has `signatures_n` signatures in total. */
static enum gz_err describe_changes_after_signatures(const struct pdf_afterwards *a, unsigned from,
                                                     unsigned to, unsigned signatures_n,
                                                     struct buf *out)
{
    const bool has_changes = pdf_changes_highest_severity(&a->changes) != PDF_LEVEL_NONE;
    if (!has_changes && !a->is_unknown && !a->is_forbidden) return GZ_OK;
    if (signatures_n > 1 && from == to) TRY(buf_addf(out, "第 %u 处", from));
    if (from < to) TRY(buf_addf(out, "第 %u 至 %u 处", from, to));
    TRY(buf_add_str(out, "签名之后，"));
    if (a->is_unknown) TRY(buf_add_str(out, "文件又被保存过，改了什么不能判断"));
    TRY(pdf_changes_describe(&a->changes, out));
    if (!has_changes && a->is_forbidden) TRY(buf_add_str(out, "又加了签名"));
    if (a->is_forbidden) TRY(buf_add_str(out, "，而签名人已声明不得作此改动"));
    return buf_add_str(out, "。");
}

enum gz_err pdf_afterwards_tell(const struct pdf_afterwards *list, unsigned n, struct buf *out)
{
    for (unsigned i = 0, next; i < n; i = next) {
        for (next = i + 1; next < n; next++)
            if (memcmp(&list[i], &list[next], sizeof *list) != 0) break;
        TRY(describe_changes_after_signatures(&list[i], i + 1, next, n, out));
    }
    return GZ_OK;
}
