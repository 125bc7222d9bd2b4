/* The envelope of a backup and its label. An input that begins with 'g' is read as a file. Any
 * other input is a kind of damage (1 byte), its position (2), a piece size (1) and a plaintext: the
 * sealed plaintext must come back unchanged, and the damaged file must be refused. */
#include "app/operation/backup_labels_and_file_names.h"
#include "sealed_file.h"

enum damage { CHANGE_BYTE, CUT_END, APPEND_BYTE, REMOVE_BYTE, DAMAGES };

static void check_label(const struct backup_label *label)
{
    struct backup_label again;
    char                text[BACKUP_LABEL_SIZE], name[BACKUP_NAME_SIZE] = "";
    backup_label_encode(label, text);
    REQUIRE_OK(backup_label_decode(text, &again));
    require(backup_labels_are_of_same_process(label, &again));
    require(again.generation == label->generation && again.made_ms == label->made_ms);
    backup_file_name(label, name);
    require(strchr(name, '/') == NULL);
}

static void read_as_file(struct bytes input)
{
    DEFER(file_close) int      fd = scratch_open("envelope", input);
    DEFER(buf_fini) struct buf plain = {0};
    struct backup_label        label;
    if (backup_label_read(fd, &label) == GZ_OK) check_label(&label);
    /* The input cannot know the key of this process. */
    require(open_plaintext(fd, BACKUP_KIND, &plain) != GZ_OK && plain.n == 0);
}

static void damage_file(struct buf *file, size_t how, size_t position)
{
    const size_t at = position % file->n;
    switch (how % DAMAGES) {
    case CHANGE_BYTE: file->p[at] ^= (uint8_t)(1 + how / DAMAGES); break;
    case CUT_END: file->n = at; break;
    case APPEND_BYTE: REQUIRE_OK(buf_add_byte(file, (uint8_t)at)); break;
    default: memmove(file->p + at, file->p + at + 1, --file->n - at);
    }
}

static void seal_and_damage(struct bytes input)
{
    DEFER(buf_fini) struct buf file = {0}, plain = {0};
    const size_t               how = input_take_number(&input, 1);
    const size_t               position = input_take_number(&input, 2);
    const size_t               piece_size = 1 + input_take_number(&input, 1);
    seal_plaintext(BACKUP_KIND, "label", input, piece_size, &file);
    DEFER(file_close) int whole = scratch_open("envelope", buf_bytes(&file));
    REQUIRE_OK(open_plaintext(whole, BACKUP_KIND, &plain));
    require(bytes_eq(buf_bytes(&plain), input));

    damage_file(&file, how, position);
    DEFER(file_close) int damaged = scratch_open("damaged", buf_bytes(&file));
    plain.n = 0;
    require(open_plaintext(damaged, BACKUP_KIND, &plain) != GZ_OK);
    require(bytes_starts(input, buf_bytes(&plain)));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    (void)scratch_set_up();
    if (size > 0 && data[0] == 'g') read_as_file((struct bytes){data, size});
    else seal_and_damage((struct bytes){data, size});
    return 0;
}
