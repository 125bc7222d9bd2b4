#include "intake/workbook_zip_parts.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"

/* Lowercases a path character and maps a backslash to a slash. Some Windows programs write
 * xl\workbook.xml, which Excel accepts. */
static char normalise_path_char(char c)
{
    if (c == '\\') return '/';
    return (char)(c >= 'A' && c <= 'Z' ? c + 0x20 : c);
}

/* Consumes the next character of a ZIP member's name, and returns it in lower case. Escapes such as
 * %20 are decoded. */
static char next_decoded_path_char(const char **name)
{
    const char *p = *name;
    const int   high = *p == '%' ? text_hex_digit((uint8_t)normalise_path_char(p[1])) : -1;
    const int   low = high < 0 ? -1 : text_hex_digit((uint8_t)normalise_path_char(p[2]));
    *name += low < 0 ? 1 : 3;
    if (low < 0) return normalise_path_char(*p);
    return normalise_path_char((char)(high << 4 | low));
}

static bool is_same_zip_member_name(const char *member, const char *name)
{
    if (normalise_path_char(*member) == '/') member++;
    while (*member != 0 && *name != 0)
        if (next_decoded_path_char(&member) != next_decoded_path_char(&name)) return false;
    return *member == *name;
}

/* Returns the length of the folder in the first `n` bytes of `path`, including its final slash. */
static size_t folder_prefix_length(const char *path, size_t n)
{
    while (n > 0 && normalise_path_char(path[n - 1]) != '/') n--;
    return n;
}

void workbook_part_resolve_path(const char *from, const char *target, char out[WORKBOOK_PATH_SIZE])
{
    const bool is_rooted = normalise_path_char(*target) == '/';
    size_t     n = is_rooted ? 0 : folder_prefix_length(from, strlen(from));
    if (is_rooted) target++;
    for (size_t dots;
         (dots = strspn(target, ".")) > 0 && dots < 3 && normalise_path_char(target[dots]) == '/';
         target += dots + 1)
        if (dots == 2 && n > 0) n = folder_prefix_length(from, n - 1);
    (void)snprintf(out, WORKBOOK_PATH_SIZE, "%.*s%s", (int)n, from, target);
}

void workbook_part_build_rels_path(const char *part, char out[WORKBOOK_PATH_SIZE])
{
    const size_t n = folder_prefix_length(part, strlen(part));
    (void)snprintf(out, WORKBOOK_PATH_SIZE, "%.*s_rels/%s.rels", (int)n, part, part + n);
}

static enum gz_err find_zip_member_index(zip_t *zip, const char *name, zip_uint64_t *out)
{
    const zip_int64_t n = zip_get_num_entries(zip, 0);
    enum gz_err       e = GZ_MISSING;
    for (zip_int64_t i = 0; i < n; i++) {
        const char *member = zip_get_name(zip, (zip_uint64_t)i, ZIP_FL_ENC_RAW);
        if (member == NULL || !is_same_zip_member_name(member, name)) continue;
        if (e == GZ_OK) return GZ_MALFORMED;
        *out = (zip_uint64_t)i;
        e = GZ_OK;
    }
    return e;
}

enum gz_err workbook_part_open(zip_t *zip, const char *name, size_t *size_budget,
                               struct workbook_part *out)
{
    zip_stat_t   stat;
    zip_uint64_t at = 0;
    TRY(find_zip_member_index(zip, name, &at));
    if (zip_stat_index(zip, at, 0, &stat) != 0 || (stat.valid & ZIP_STAT_SIZE) == 0)
        return GZ_MALFORMED;
    if (stat.size > *size_budget) return GZ_LIMIT;
    *out = (struct workbook_part){zip_fopen_index(zip, at, 0), .left = stat.size};
    out->size_budget = size_budget;
    return out->file == NULL ? GZ_MALFORMED : GZ_OK;
}

int workbook_part_read(void *part, char *out, int size)
{
    struct workbook_part *p = part;
    const zip_int64_t     n = p->is_damaged ? -1 : zip_fread(p->file, out, (zip_uint64_t)size);
    p->is_damaged = n < 0 || (size_t)n > p->left;
    if (p->is_damaged) return -1;
    p->left -= (size_t)n;
    *p->size_budget -= (size_t)n;
    return (int)n;
}

/* libzip verifies the checksum only on a read past the end. */
enum gz_err workbook_part_check_end(struct workbook_part *part)
{
    char rest[4096];
    while (workbook_part_read(part, rest, sizeof rest) > 0) {
    }
    return part->is_damaged || part->left > 0 ? GZ_MALFORMED : GZ_OK;
}

void workbook_part_close(struct workbook_part *part)
{
    if (part->file != NULL) zip_fclose(part->file);
}
