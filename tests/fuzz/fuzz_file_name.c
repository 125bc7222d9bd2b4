/* The title that another party gave a file. The names made from it for a download and for a case's
 * ZIP are short, and have no path separator and no invisible character. */
#include <string.h>

#include "api/content_disposition.h"
#include "app/court/file_list/safe_file_name.h"
#include "base/text.h"
#include "fuzz.h"

static void require_safe_name(struct bytes name, size_t characters_max)
{
    size_t characters = 0;
    require(text_is_utf8(name) && !bytes_ends(name, BYTES_LIT(".")));
    for (size_t at = 0; at < name.n; characters++) {
        const uint32_t rune = text_next_rune(name, &at);
        require(!text_is_hidden_rune(rune));
        require(rune >= 0x80 || strchr("/\\:*?\"<>|", (int)rune) == NULL);
    }
    require(characters <= characters_max && name.n <= 255);
}

static void check_download_name(struct bytes title, const char *media_type)
{
    DEFER(buf_fini) struct buf name = {0}, header = {0};
    const enum gz_err          e = download_make_safe_file_name(title, media_type, &name);
    require(e == (text_is_utf8(title) ? GZ_OK : GZ_MALFORMED));
    if (e != GZ_OK) return;
    require_safe_name(buf_bytes(&name), ATTACHMENT_STEM_MAX + strlen(".gzcert"));
    require(name.p[0] != '.');
    /* The header is a single line of ASCII. */
    require(content_disposition_add_with_ascii_name(buf_bytes(&name), &header) == GZ_OK);
    require(text_is_plain(bytes_slice(buf_bytes(&header), 0, header.n - strlen("\r\n"))));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char *const media_types[] = {"", "application/pdf", "image/jpeg"};
    const struct bytes       title = {data, size};
    char                     name[FILE_NAME_SIZE];
    for (size_t i = 0; i < COUNT_OF(media_types); i++) check_download_name(title, media_types[i]);
    if (size == 0 || !text_is_utf8(title)) return 0;
    for (size_t i = 0; i < COUNT_OF(media_types); i++) {
        safe_numbered_file_name(1, title, media_types[i], name);
        require_safe_name(bytes_str(name), FILE_NAME_CHARACTERS);
    }
    safe_folder_name_from_title(title, name);
    require_safe_name(bytes_str(name), FILE_NAME_CHARACTERS);
    return 0;
}
