#include "base/twin_character.h"

#include <string.h>

#include "base/old_character.h"
#include "base/text.h"

enum { SOFT_HYPHEN = 0xad, NAME_DOT = 0xb7 };

/* Each string maps a run of consecutive look-alike code points, such as radicals, to the usual
 * Chinese characters; '-' means no mapping. U+2F3E maps to 户, as mainland fonts draw it, although
 * Unicode gives 戶. */
static const uint32_t radicals[] =
    U"-厂乛乚乙亻冂𠘨刀刂卜㔾小小兀尣尢𡯂巳幺彑彐忄心扌攵-旡日月歺母民氵氺灬爫爫丬牛"
    U"犭王𤴔目示礻𥫗糹纟罓罒㓁冗𦉫羊𦍌𦍋耂肀聿肉𦥑艹艹艹虎衤覀西见角𧢲讠贝𧾷车辶辶辶邑"
    U"钅長镸长门𨸏阝雨青韦页风飞食𩙿飠饣𩠐马骨鬼鱼鸟卤麦黄黾斉齐歯齿竜龙龜亀龟";
static const uint32_t kangxi[] =
    U"一丨丶丿乙亅二亠人儿入八冂冖冫几凵刀力勹匕匚匸十卜卩厂厶又口囗土士夂夊夕大女子宀"
    U"寸小尢尸屮山巛工己巾干幺广廴廾弋弓彐彡彳心戈户手支攴文斗斤方无日曰月木欠止歹殳毋"
    U"比毛氏气水火爪父爻爿片牙牛犬玄玉瓜瓦甘生用田疋疒癶白皮皿目矛矢石示禸禾穴立竹米糸"
    U"缶网羊羽老而耒耳聿肉臣自至臼舌舛舟艮色艸虍虫血行衣襾見角言谷豆豕豸貝赤走足身車辛"
    U"辰辵邑酉釆里金長門阜隶隹雨靑非面革韋韭音頁風飛食首香馬骨高髟鬥鬯鬲鬼魚鳥鹵鹿麥麻"
    U"黃黍黑黹黽鼎鼓鼠鼻齊齒龍龜龠";
static const uint32_t twins[] =
    U"豈更車賈滑串句龜龜契金喇奈懶癩羅蘿螺裸邏樂洛烙珞落酪駱亂卵欄爛蘭鸞嵐濫藍襤拉臘蠟"
    U"廊朗浪狼郎來冷勞擄櫓爐盧老蘆虜路露魯鷺碌祿綠菉錄鹿論壟弄籠聾牢磊賂雷壘屢樓淚漏累"
    U"縷陋勒肋凜凌稜綾菱陵讀拏樂諾丹寧怒率異北磻便復不泌數索參塞省葉說殺辰沈拾若掠略亮"
    U"兩凉梁糧良諒量勵呂女廬旅濾礪閭驪麗黎力曆歷轢年憐戀撚漣煉璉秊練聯輦蓮連鍊列劣咽烈"
    U"裂說廉念捻殮簾獵令囹寧嶺怜玲瑩羚聆鈴零靈領例禮醴隸惡了僚寮尿料樂燎療蓼遼龍暈阮劉"
    U"杻柳流溜琉留硫紐類六戮陸倫崙淪輪律慄栗率隆利吏履易李梨泥理痢罹裏裡里離匿溺吝燐璘"
    U"藺隣鱗麟林淋臨立笠粒狀炙識什茶刺切度拓糖宅洞暴輻行降見廓兀嗀--塚-晴--凞猪益"
    U"礼神祥福靖精羽-蘒-諸--逸都---飯飼館鶴郞隷侮僧免勉勤卑喝嘆器塀墨層屮悔慨憎"
    U"懲敏既暑梅海渚漢煮爫琢碑社祉祈祐祖祝禍禎穀突節練縉繁署者臭艹艹著褐視謁謹賓贈辶逸"
    U"難響頻恵𤋮舘--並况全侀充冀勇勺喝啕喙嗢塚墳奄奔婢嬨廒廙彩徭惘慎愈憎慠懲戴揄搜摒"
    U"敖晴朗望杖歹殺流滛滋漢瀞煮瞧爵犯猪瑱甆画瘝瘟益盛直睊着磌窱節类絛練缾者荒華蝹襁覆"
    U"視調諸請謁諾諭謹變贈輸遲醙鉶陼難靖韛響頋頻鬒龜𢡊𢡄𣏕㮝䀘䀹𥉉𥳐𧻓齃龎";
static const uint32_t far_twins[] =
    U"丽丸乁𠄢你侮侻倂偺備僧像㒞𠘺免兔兤具𠔜㒹內再𠕋冗冤仌冬况𩇟凵刃㓟刻剆割剷㔕勇勉勤"
    U"勺包匆北卉卑博即卽卿卿卿𠨬灰及叟𠭣叫叱吆咞吸呈周咢哶唐啓啣善善喙喫喳嗂圖嘆圗噑噴"
    U"切壮城埴堍型堲報墬𡓤売壷夆多夢奢𡚨𡛪姬娛娧姘婦㛮㛼嬈嬾嬾𡧈寃寘寧寳𡬘寿将当尢㞁屠"
    U"屮峀岍𡷤嵃𡷦嵮嵫嵼巡巢㠯巽帨帽幩㡢𢆃㡼庰庳庶廊𪎒廾𢌱𢌱舁弢弢㣇𣊸𦇚形彫㣣徚忍志忹"
    U"悁㤺㤜悔𢛔惇慈慌慎慌慺憎憲憤憯懞懲懶成戛扝抱拔捐𢬌挽拼捨掃揤𢯱搢揅掩㨮摩摾撝摷㩬"
    U"敏敬𣀊旣書晉㬙暑㬈㫤冒冕最暜肭䏙朗望朡杞杓𣏃㭉柺枅桒梅𣑭梎栟椔㮝楂榣槪檨𣚣櫛㰘次"
    U"𣢧歔㱎歲殟殺殻𣪍𡴋𣫺汎𣲼沿泍汧洖派海流浩浸涅𣴞洴港湮㴳滋滇𣻑淹潮𣽞𣾎濆瀹瀞瀛㶖灊"
    U"災灷炭𠔥煅𤉣熜𤎫爨爵牐𤘈犀犕𤜵𤠔獺王㺬玥㺸㺸瑇瑜瑱璅瓊㼛甤𤰶甾𤲒異𢆟瘐𤾡𤾸𥁄㿼䀈"
    U"直𥃳𥃲𥄙𥄳眞真真睊䀹瞋䁆䂖𥐝硎碌磌䃣𥘦祖𥚚𥛅福秫䄯穀穊穏𥥼𥪧𥪧竮䈂𥮫篆築䈧𥲀糒䊠"
    U"糨糣紀𥾆絣䌁緇縂繅䌴𦈨𦉇䍙𦋙罺𦌾羕翺者𦓚𦔣聠𦖨聰𣍟䏕育脃䐋脾媵𦞧𦞵𣎓𣎜舁舄辞䑫芑"
    U"芋芝劳花芳芽苦𦬼若茝荣莭茣莽菧著荓菊菌菜𦰶𦵫𦳕䔫蓱蓳蔖𧏊蕤𦼬䕝䕡𦾱𧃒䕫虐虜虧虩蚩"
    U"蚈蜎蛢蝹蜨蝫螆䗗蟡蠁䗹衠衣𧙧裗裞䘵裺㒻𧢮𧥦䚾䛇誠諭變豕𧲨貫賁贛起𧼯𠠄跋趼跰𠣞軔輸"
    U"𨗒𨗭邔郱鄑𨜮鄛鈸鋗鋘鉼鏹鐕𨯺開䦕閷𨵷䧦雃嶲霣𩅅𩈚䩮䩶韠𩐊䪲𩒖頋頋頩𩖶飢䬳餩馧駂駾"
    U"䯎𩬰鬒鱀鳽䳎䳭鵧𪃎䳸𪄅𪈎𪊑麻䵖黹黾鼅鼏鼖鼻𪘀";
static const struct {
    uint32_t        first, n;
    const uint32_t *usual;
} runs[] = {{0x2e80, COUNT_OF(radicals) - 1, radicals},
            {0x2f00, COUNT_OF(kangxi) - 1, kangxi},
            {0xf900, COUNT_OF(twins) - 1, twins},
            {0x2f800, COUNT_OF(far_twins) - 1, far_twins}};

static uint32_t find_usual_character_for_lookalike(uint32_t r)
{
    const uint32_t successor = obsolete_code_point_replacement(r);
    if (successor != 0) r = successor;
    for (size_t i = 0; i < COUNT_OF(runs); i++)
        if (r - runs[i].first < runs[i].n && runs[i].usual[r - runs[i].first] != '-')
            return runs[i].usual[r - runs[i].first];
    return r;
}

static bool is_or_looks_like_chinese_character(uint32_t r)
{
    r = find_usual_character_for_lookalike(r);
    return (r >= 0x3400 && r <= 0x9fff) || (r >= 0x20000 && r <= 0x3ffff);
}

static bool is_lookalike_dot(uint32_t r)
{
    return r == 0x2022 || r == 0x2027 || r == 0x2219 || r == 0x22c5 || r == 0x2e31 || r == 0x30fb ||
           r == 0xff65 || r == 0x387;
}

uint32_t lookalike_to_usual_character(uint32_t before, uint32_t code_point, uint32_t after)
{
    if (code_point == SOFT_HYPHEN) return 0;
    if (is_lookalike_dot(code_point) && is_or_looks_like_chinese_character(before) &&
        is_or_looks_like_chinese_character(after))
        return NAME_DOT;
    return find_usual_character_for_lookalike(code_point);
}

/* Whether p starts with a common Chinese character (first byte E4 to E9) or punctuation mark
 * (U+3000 to U+303F, U+FF00 to U+FF3F). None of these is a look-alike. */
static bool is_common_chinese_character(const uint8_t *p, size_t n)
{
    return (*p >= 0xe4 && *p <= 0xe9) ||
           (n > 2 && ((*p == 0xe3 && p[1] == 0x80) || (*p == 0xef && p[1] == 0xbc)));
}

/* Quickly tests whether the text may contain a character that only looks like a usual Chinese one.
 * Every value of every record passes through this test, so it decodes nothing and skips ASCII eight
 * bytes at a time. */
static bool may_have_lookalike(struct bytes text)
{
    for (size_t at = 0; at < text.n;) {
        uint64_t eight = UINT64_MAX;
        if (text.p[at] >= 0x80) {
            if (!is_common_chinese_character(text.p + at, text.n - at)) return true;
            at += 3;
            continue;
        }
        const size_t from = text.n - at >= sizeof eight ? at : text.n - sizeof eight;
        if (text.n >= sizeof eight) memcpy(&eight, text.p + from, sizeof eight);
        at += (eight & UINT64_C(0x8080808080808080)) == 0 ? sizeof eight : 1;
    }
    return false;
}

enum gz_err twin_character_replace(struct bytes *text, struct arena *arena)
{
    if (!may_have_lookalike(*text)) return GZ_OK;
    uint8_t *p = NULL;
    size_t   n = 0;
    uint32_t before = 0;
    for (size_t at = 0, next = 0; at < text->n; at = next) {
        const uint32_t rune = text_next_rune(*text, &next);
        size_t         behind = next;
        const uint32_t after = next < text->n ? text_next_rune(*text, &behind) : 0;
        const uint32_t usual = lookalike_to_usual_character(before, rune, after);
        before = rune;
        if (p == NULL && usual == rune) continue;
        if (p == NULL) {
            p = arena_alloc(arena, text->n / 3 * 4 + 4);
            if (p == NULL) return GZ_MEMORY;
            memcpy(p, text->p, at);
            n = at;
        }
        if (usual != 0 || rune == 0) n += text_put_rune(usual, p + n);
    }
    if (p != NULL) *text = (struct bytes){p, n};
    return GZ_OK;
}
