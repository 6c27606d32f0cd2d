// The entry of FILE, whose bytes the compiler takes as they are.
{&FILE[sizeof "../../Page/" - 1],
 (const unsigned char[]){
#embed FILE
 },
 sizeof(const unsigned char[]){
#embed FILE
 }},
#undef FILE
