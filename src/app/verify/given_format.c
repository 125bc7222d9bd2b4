#include "app/verify/given_format.h"

#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "app/verify/verify_input.h"
#include "base/content_type.h"
#include "intake/original.h"

static bool is_picture_type(struct bytes media_type)
{
    return bytes_starts(media_type, BYTES_LIT("image/"));
}

struct given_format given_format_of_name(const char *name)
{
    static const char *const pictures[] = {".heic", ".heif", ".webp", ".jfif", ".bmp", ".gif"};
    const char              *type = original_media_type(bytes_str(name));
    const char              *suffix = strrchr(name, '.');
    struct given_format      f = {.by_name = type == NULL ? "" : type, .by_content = ""};
    f.is_picture = is_picture_type(bytes_str(f.by_name));
    for (size_t i = 0; suffix != NULL && i < COUNT_OF(pictures); i++)
        f.is_picture |= strcasecmp(suffix, pictures[i]) == 0;
    return f;
}

struct given_format given_format_of_file(const char *path)
{
    DEFER(buf_fini) struct buf first_bytes = {0};
    struct given_format        f = given_format_of_name(path);
    struct stat                s;
    if (stat(path, &s) != 0 || !S_ISREG(s.st_mode)) return f;
    if (input_read(path, CONTENT_SNIFF_SIZE, &first_bytes) != GZ_OK) return f;
    f.by_content = content_type_of(buf_bytes(&first_bytes));
    f.is_picture |= is_picture_type(bytes_str(f.by_content));
    return f;
}

bool given_format_is(struct given_format f, struct bytes media_type)
{
    if (bytes_eq(media_type, bytes_str(f.by_name)) || bytes_eq(media_type, bytes_str(f.by_content)))
        return true;
    /* Text and audio files have no magic bytes, so any file of unknown format may be a text or
     * audio file. */
    const bool is_known = f.is_picture || f.by_name[0] != 0 || f.by_content[0] != 0;
    return !is_known && !is_picture_type(media_type) &&
           !bytes_eq(media_type, BYTES_LIT("application/pdf"));
}

const char *given_format_reason(struct given_format f, size_t originals_n)
{
    if (originals_n == 0) return "the certificate discloses no original to compare the file with";
    return f.is_picture ? "a photograph cannot be compared with the original"
                        : "the file has another format than the original";
}
