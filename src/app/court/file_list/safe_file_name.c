#include "app/court/file_list/safe_file_name.h"

#include <ctype.h>
#include <stdio.h>
#include <strings.h>

#include "base/text.h"
#include "document/file_name.h"

enum { ENDING_MAX = 8 }; /* the longest file extension, including its dot */

/* Returns the title's file extension: a dot followed by letters and digits, including at least one
 * letter. The result is empty if the title has none. */
static struct bytes title_extension(struct bytes title)
{
    bool has_letter = false;
    for (size_t n = 1; n <= ENDING_MAX && n <= title.n; n++) {
        const uint8_t c = title.p[title.n - n];
        if (c == '.' && has_letter) return bytes_slice(title, title.n - n, title.n);
        const bool is_letter = (c | 0x20) >= 'a' && (c | 0x20) <= 'z';
        if (!is_letter && (c < '0' || c > '9')) break;
        has_letter |= is_letter;
    }
    return BYTES_LIT("");
}

/* Returns the extension that a file of this media type needs. Returns NULL if `current_extension`
 * already fits, or if the type is unknown. */
static const char *extension_to_append(struct bytes current_extension, const char *media_type)
{
    static const struct {
        const char *type, *ending;
    } rows[] = {{"application/pdf", ".pdf"},
                {"image/png", ".png"},
                {"image/jpeg", ".jpeg"},
                {"image/jpeg", ".jpg"}};
    const char *ending = NULL;
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        if (strcmp(rows[i].type, media_type) != 0) continue;
        ending = rows[i].ending;
        if (current_extension.n == strlen(ending) &&
            strncasecmp((const char *)current_extension.p, ending, current_extension.n) == 0)
            return NULL;
    }
    return ending;
}

/* Appends the title and then the extension to the ASCII prefix that is already in `out`. A final
 * dot or blank becomes '_', because Windows would drop it. */
static void write_sanitised_file_name(struct bytes title, struct bytes extension,
                                      size_t prefix_length, char *out)
{
    const size_t taken = prefix_length + extension.n;
    size_t       end = 0;
    for (size_t n = taken; end < title.n && n < FILE_NAME_CHARACTERS; n++)
        (void)text_next_rune(title, &end);
    prefix_length += file_name_clean(bytes_slice(title, 0, end), FILE_NAME_BYTES_MAX - taken,
                                     (uint8_t *)out + prefix_length);
    if (extension.n == 0 && prefix_length > 0 &&
        (out[prefix_length - 1] == '.' || out[prefix_length - 1] == ' '))
        out[prefix_length - 1] = '_';
    memcpy(out + prefix_length, extension.p, extension.n);
    out[prefix_length + extension.n] = 0;
}

/* Removes the two-digit number with which a bank prefixes a document's name, as in
 * 01_起诉状.pdf. */
static struct bytes strip_number_prefix(struct bytes title)
{
    const size_t n = strlen("01_");
    const bool   has_number = title.n > n + title_extension(title).n && isdigit(title.p[0]) &&
                              isdigit(title.p[1]) && title.p[2] == '_';
    return has_number ? bytes_slice(title, n, title.n) : title;
}

void safe_numbered_file_name(int number, struct bytes title, const char *media_type,
                             char out[FILE_NAME_SIZE])
{
    title = strip_number_prefix(title);
    const struct bytes own = title_extension(title);
    const char        *missing = extension_to_append(own, media_type);
    const size_t       n = (size_t)snprintf(out, FILE_NAME_SIZE, "%03d_", number);
    if (missing != NULL) write_sanitised_file_name(title, bytes_str(missing), n, out);
    else write_sanitised_file_name(bytes_slice(title, 0, title.n - own.n), own, n, out);
}

void safe_folder_name_from_title(struct bytes title, char out[FILE_NAME_SIZE])
{
    write_sanitised_file_name(title, BYTES_LIT(""), 0, out);
}
