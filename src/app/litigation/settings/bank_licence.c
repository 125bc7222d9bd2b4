#include "app/litigation/settings/bank_licence.h"

#include "app/check_upload_can_be_opened.h"
#include "base/refusal.h"
#include "core/base64.h"
#include "document/pdf_join_and_split.h"
#include "host/json_object_builder.h"
#include "host/json_path.h"
#include "host/json_type_conversions.h"

enum { LICENCE_BYTES_MAX = 5 * 1024 * 1024 };

enum gz_err bank_licence_add(struct bytes scan, size_t version, json_t *patch, json_t *change,
                             struct buf *why)
{
    DEFER(buf_fini) struct buf pdf = {0}, text = {0};
    if (scan.n == 0 || scan.n > LICENCE_BYTES_MAX)
        return refuse(why, GZ_MALFORMED, "请上传营业执照的扫描件，不超过 5 MB");
    const enum gz_err e = pdf_from_file(scan, &pdf);
    if (e == GZ_MALFORMED || e == GZ_LIMIT)
        return refuse(why, GZ_MALFORMED, "无法读取该文件：请重新扫描为 PDF、JPEG 或 PNG");
    TRY(e);
    TRY(uploaded_file_check_can_be_opened(scan, why));
    TRY(base64_add(BASE64_STD_PADDED, buf_bytes(&pdf), &text));
    TRY(json_put(change, "pdf", json_of_bytes(buf_bytes(&text))));
    json_t *name = json_sprintf("已上传（编号 %zu，%zu KB）", version, scan.n / 1024 + 1);
    return json_put(patch, "licence", JSON_OBJECT_OF(PUT("file", name), PUT("version", version)));
}

size_t bank_licence_version(const json_t *branch)
{
    return (size_t)json_integer_value(json_path_get(branch, "licence/version"));
}

enum gz_err bank_licence_read(struct settings_shelf *shelf, size_t version, struct buf *out)
{
    const struct bytes text =
        json_member_bytes(settings_last_change(settings_at_version(shelf, version)), "pdf");
    size_t n;
    if (text.n == 0) return GZ_MISSING;
    TRY(buf_reserve(out, out->n + text.n));
    TRY(base64_decode(BASE64_STD_PADDED, text, out->p + out->n, text.n, &n));
    out->n += n;
    return GZ_OK;
}
